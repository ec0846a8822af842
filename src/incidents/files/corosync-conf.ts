/** What an account needs of corosync.conf. */

import {
  ConfigSyntaxError,
  type CorosyncConfig,
  lastValue,
  parseCorosyncConf,
  sectionsOf,
  valueUnder,
} from '../../corosync/config';
import { IncidentError } from '../problems';
import type { TextFile } from './unpack';

export interface CorosyncSettings {
  readonly config: CorosyncConfig;
  readonly cluster: string | null;
  /** The nodes' names by their ids. */
  readonly names: ReadonlyMap<string, string>;
  /** The timeout in effect, with the share of each node beyond two. */
  readonly tokenMs: number;
}

/** That of corosync 3.1. Earlier releases have 1000, so bounds that rest on this one hold for them too. */
const TOKEN_MS = 3_000;
const COEFFICIENT_MS = 650;

/** Throws IncidentError. */
export function readCorosyncConf({ path, text }: TextFile): CorosyncSettings {
  try {
    const config = parseCorosyncConf(text);
    const nodes = sectionsOf(config, 'nodelist').flatMap((list) => sectionsOf(list, 'node'));
    const totem = (key: string) => valueUnder(config, ['totem'], key);
    const extra = Math.max(0, nodes.length - 2) * Number(totem('token_coefficient') ?? COEFFICIENT_MS);
    return {
      config,
      cluster: totem('cluster_name') ?? null,
      names: new Map(
        nodes.map((node, at) => [
          lastValue(node, 'nodeid') ?? `#${at}`,
          lastValue(node, 'name') ?? lastValue(node, 'ring0_addr') ?? '',
        ]),
      ),
      tokenMs: (Number(totem('token')) || TOKEN_MS) + (extra || 0),
    };
  } catch (error) {
    if (error instanceof ConfigSyntaxError) throw new IncidentError('bad-conf', path);
    throw error;
  }
}
