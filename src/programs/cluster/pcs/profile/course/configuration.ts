/** Small differences in the commands for alerts, defaults, nodes and quorum. */
export interface ConfigurationProfile {
  readonly showsEmptyHeadings: boolean;
  /** Whether a section of defaults or a node's utilization stays in the CIB when its last entry is removed. */
  readonly keepsEmptyElements: boolean;
  /** Whether all problems of an alert or recipient are reported, or only the first. */
  readonly collectsAlertErrors: boolean;
  readonly unknownAlertOptions: (options: readonly (readonly [name: string, value: string])[]) => string;
  /** Further options of the quorum device model `net`, with their choices. */
  readonly moreNetOptions: ReadonlyMap<string, readonly string[]>;
  /** Whether `pcs quorum update` keeps the auto_tie_breaker that sbd without disks needs. */
  readonly guardsTieBreaker: boolean;
}

export const configuration: ConfigurationProfile = {
  showsEmptyHeadings: true,
  keepsEmptyElements: false,
  collectsAlertErrors: false,
  unknownAlertOptions: ([first]) => `Unexpected parameter '${first?.join('=')}'`,
  moreNetOptions: new Map(),
  guardsTieBreaker: false,
};
