import type { Benchmark } from "../benchmark.ts";
import { measureThroughputs } from "../real/http_load.ts";
import { withEtcd } from "../real/measure_etcd.ts";
import { withStore } from "../real/measure_store.ts";
import { requireProgram } from "../require_program.ts";

const SECONDS = 10;

export const benchmark: Benchmark = {
  unit: "times etcd's throughput",
  target: { atLeast: 0.5 },
  method:
    "Three members of etcd get the same load in turns, through their JSON gateway, which is " +
    "slower than gRPC. Their reads are linearizable, and their election timeout is the same.",
  async measure() {
    const [rate, etcdRate] = await withEtcd(
      await requireProgram("etcd", "etcd-server"),
      (etcd) => withStore((store) => measureThroughputs([store, etcd], SECONDS)),
    );
    return rate / etcdRate;
  },
};
