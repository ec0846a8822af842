/** Exit statuses of firewalld's errors. */
export const codes = {
  ALREADY_ENABLED: 11,
  NOT_ENABLED: 12,
  COMMAND_FAILED: 13,
  PANIC_MODE: 15,
  ZONE_ALREADY_SET: 16,
  UNKNOWN_INTERFACE: 17,
  ZONE_CONFLICT: 18,
  BUILTIN_ZONE: 23,
  BUILTIN_SERVICE: 24,
  NAME_CONFLICT: 26,
  PARSE_ERROR: 28,
  ALREADY_SET: 34,
  INVALID_SERVICE: 101,
  INVALID_PORT: 102,
  INVALID_PROTOCOL: 103,
  INVALID_INTERFACE: 104,
  INVALID_ADDR: 105,
  INVALID_FORWARD: 106,
  INVALID_ICMPTYPE: 107,
  INVALID_TARGET: 110,
  INVALID_IPV: 111,
  INVALID_ZONE: 112,
  INVALID_VALUE: 114,
  INVALID_NAME: 116,
  INVALID_TYPE: 119,
  INVALID_RULE: 122,
  INVALID_LIMIT: 123,
  INVALID_LOG_LEVEL: 125,
  INVALID_MARK: 127,
  INVALID_IPSET: 135,
  INVALID_ENTRY: 136,
  INVALID_PRIORITY: 139,
  INVALID_POLICY: 140,
  MISSING_FAMILY: 207,
  RUNNING_BUT_FAILED: 251,
  NOT_RUNNING: 252,
  NOT_AUTHORIZED: 253,
} as const;

export type ErrorName = keyof typeof codes;

/** firewalld refuses something. `ALREADY_ENABLED` and `NOT_ENABLED` are warnings only. */
export class FirewallError extends Error {
  constructor(
    readonly code: ErrorName,
    readonly detail: string,
  ) {
    super(detail === '' ? code : `${code}: ${detail}`);
  }
  get isWarning(): boolean {
    return ['ALREADY_ENABLED', 'NOT_ENABLED', 'ZONE_ALREADY_SET', 'ALREADY_SET'].includes(this.code);
  }
}
