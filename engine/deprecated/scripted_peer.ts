export * from "../world/scripted_peer.ts";
export {
  /** @deprecated Use `ScriptedMessage`. */
  type ScriptedMessage as PuppetLine,
  /** @deprecated Use `ScriptedPeer`. */
  ScriptedPeer as Puppet,
  /** @deprecated Use `scriptPeerMessage`. */
  scriptPeerMessage as puppetSays,
} from "../world/scripted_peer.ts";
