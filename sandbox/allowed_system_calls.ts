/** A system call's number on each architecture that has it, from the kernel's `asm/unistd.h`. */
export interface SystemCall {
  readonly x86_64: number;
  readonly aarch64?: number;
  /** The allowed values of the first argument, or of its bits in `mask`. Default: all. */
  readonly only?: { readonly mask?: number; readonly values: readonly number[] };
}

const AF_UNIX = 1;
const CLONE_THREAD = 0x10000;
const PR_SET_NAME = 15;
const PR_GET_NAME = 16;

/**
 * The system calls that a child process may make. None of them opens a connection, creates a process
 * or a namespace, changes a priority, or leaves the session or the process group.
 */
export const ALLOWED_SYSTEM_CALLS: Readonly<Record<string, SystemCall>> = {
  // Memory.
  brk: { x86_64: 12, aarch64: 214 },
  madvise: { x86_64: 28, aarch64: 233 },
  mmap: { x86_64: 9, aarch64: 222 },
  mprotect: { x86_64: 10, aarch64: 226 },
  mremap: { x86_64: 25, aarch64: 216 },
  munmap: { x86_64: 11, aarch64: 215 },
  pkey_alloc: { x86_64: 330, aarch64: 289 },
  pkey_free: { x86_64: 331, aarch64: 290 },
  pkey_mprotect: { x86_64: 329, aarch64: 288 },
  // Files, which are all read-only, and the pipes to the parent.
  access: { x86_64: 21 },
  close: { x86_64: 3, aarch64: 57 },
  faccessat: { x86_64: 269, aarch64: 48 },
  fcntl: { x86_64: 72, aarch64: 25 },
  fstat: { x86_64: 5, aarch64: 80 },
  getcwd: { x86_64: 79, aarch64: 17 },
  getdents64: { x86_64: 217, aarch64: 61 },
  lseek: { x86_64: 8, aarch64: 62 },
  lstat: { x86_64: 6 },
  newfstatat: { x86_64: 262, aarch64: 79 },
  open: { x86_64: 2 },
  openat: { x86_64: 257, aarch64: 56 },
  pread64: { x86_64: 17, aarch64: 67 },
  read: { x86_64: 0, aarch64: 63 },
  readlink: { x86_64: 89 },
  readlinkat: { x86_64: 267, aarch64: 78 },
  stat: { x86_64: 4 },
  statx: { x86_64: 332, aarch64: 291 },
  write: { x86_64: 1, aarch64: 64 },
  writev: { x86_64: 20, aarch64: 66 },
  // Threads. Without `clone3`, whose flags a filter cannot read, glibc falls back to `clone`.
  arch_prctl: { x86_64: 158 },
  clone: { x86_64: 56, aarch64: 220, only: { mask: CLONE_THREAD, values: [CLONE_THREAD] } },
  exit: { x86_64: 60, aarch64: 93 },
  futex: { x86_64: 202, aarch64: 98 },
  gettid: { x86_64: 186, aarch64: 178 },
  prctl: { x86_64: 157, aarch64: 167, only: { values: [PR_SET_NAME, PR_GET_NAME] } },
  rseq: { x86_64: 334, aarch64: 293 },
  sched_getaffinity: { x86_64: 204, aarch64: 123 },
  sched_getparam: { x86_64: 143, aarch64: 121 },
  sched_getscheduler: { x86_64: 145, aarch64: 120 },
  sched_yield: { x86_64: 24, aarch64: 124 },
  set_robust_list: { x86_64: 273, aarch64: 99 },
  set_tid_address: { x86_64: 218, aarch64: 96 },
  // The event loop. It learns of signals through two sockets that are connected only to each other.
  epoll_create1: { x86_64: 291, aarch64: 20 },
  epoll_ctl: { x86_64: 233, aarch64: 21 },
  epoll_pwait: { x86_64: 281, aarch64: 22 },
  epoll_wait: { x86_64: 232 },
  eventfd2: { x86_64: 290, aarch64: 19 },
  poll: { x86_64: 7 },
  ppoll: { x86_64: 271, aarch64: 73 },
  recvfrom: { x86_64: 45, aarch64: 207 },
  socketpair: { x86_64: 53, aarch64: 199, only: { values: [AF_UNIX] } },
  // Signals. A process that runs out of memory sends itself one, which explains its end.
  restart_syscall: { x86_64: 219, aarch64: 128 },
  rt_sigaction: { x86_64: 13, aarch64: 134 },
  rt_sigprocmask: { x86_64: 14, aarch64: 135 },
  rt_sigreturn: { x86_64: 15, aarch64: 139 },
  sigaltstack: { x86_64: 131, aarch64: 132 },
  tgkill: { x86_64: 234, aarch64: 131 },
  tkill: { x86_64: 200, aarch64: 130 },
  // Time. On some virtual machines, even reading the clock takes a system call.
  clock_getres: { x86_64: 229, aarch64: 114 },
  clock_gettime: { x86_64: 228, aarch64: 113 },
  clock_nanosleep: { x86_64: 230, aarch64: 115 },
  getrusage: { x86_64: 98, aarch64: 165 },
  gettimeofday: { x86_64: 96, aarch64: 169 },
  nanosleep: { x86_64: 35, aarch64: 101 },
  // The process and its machine.
  exit_group: { x86_64: 231, aarch64: 94 },
  geteuid: { x86_64: 107, aarch64: 175 },
  getpid: { x86_64: 39, aarch64: 172 },
  getrandom: { x86_64: 318, aarch64: 278 },
  getuid: { x86_64: 102, aarch64: 174 },
  prlimit64: { x86_64: 302, aarch64: 261 },
  sysinfo: { x86_64: 99, aarch64: 179 },
  uname: { x86_64: 63, aarch64: 160 },
  // bubblewrap installs the filter before it starts Deno and waits for it. So a process can still
  // replace itself with another program in the sandbox, which inherits the filter and the limits.
  execve: { x86_64: 59, aarch64: 221 },
  wait4: { x86_64: 61, aarch64: 260 },
};
