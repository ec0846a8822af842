/** Agents' metadata, as the checks need it. */

import { absenceOf } from '../../../../../agents/absence';
import { recover } from '../../../../../kernel/expected-errors';
import type { Element } from '../../../../../world/xml';
import { parseXml, XmlError } from '../../../../../xml/parse';
import { childNamed } from '../../../../../xml/walk';
import { agentName } from '../../language/resources';
import type { Session } from '../../session';

type Fields = Readonly<Record<string, string>>;

/** The attributes of each parameter and action. */
export interface Metadata {
  readonly parameters: readonly Fields[];
  readonly actions: readonly Fields[];
}

const caches = new WeakMap<Session, Map<string, Metadata>>();

/** The message for a missing agent that is real, but not simulated. */
export function agentAbsence({ process }: Session, { attributes }: Element): string | undefined {
  const { class: standard = 'ocf', provider, type = '' } = attributes;
  return absenceOf(process.machine, { standard, provider, type });
}

/** Prints an error each time that it is asked for an agent without metadata. */
export async function metadataOf(session: Session, primitive: Element): Promise<Metadata | undefined> {
  const agent = agentName(primitive);
  const cache = caches.get(session) ?? new Map<string, Metadata>();
  caches.set(session, cache);
  if (cache.has(agent)) return cache.get(agent);

  const { stdout } = await session.process.capture(['crm_resource', '--show-metadata', agent]);
  const root = recover(XmlError, null, () => parseXml(stdout));
  if (!root) {
    await session.error(`${agent}: ${agentAbsence(session, primitive) ?? 'got no meta-data, does this RA exist?'}`);
    return undefined;
  }

  const listed = (name: string) => childNamed(root, name)?.children.map(({ attributes }) => attributes) ?? [];
  cache.set(agent, { parameters: listed('parameters'), actions: listed('actions') });
  return cache.get(agent);
}
