const LOOPBACK_PATTERN = /^(?:localhost|(?:::ffff:)?127(?:\.\d+){3}|::1|\[::1\])$/i;

/** Returns whether a host name or IP address always means this machine. */
export function isLoopback(host: string): boolean {
  return LOOPBACK_PATTERN.test(host);
}
