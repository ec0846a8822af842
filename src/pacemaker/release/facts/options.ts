/** The metadata of a cluster option, meta-attribute or fencing parameter. */
export interface OptionMetadata {
  readonly name: string;
  readonly type: string;
  readonly default?: string;
  /** The allowed values of the type `select`. */
  readonly values?: readonly string[];
  readonly description: string;
  readonly status?: 'advanced' | 'generated' | 'deprecated';
}

/** What `--list-options` prints for one type of option. */
export interface OptionList {
  readonly name: string;
  readonly title: string;
  readonly description: string;
  readonly options: readonly OptionMetadata[];
}

export type OptionLists = Readonly<Record<'cluster' | 'primitive' | 'fencing', OptionList>>;
