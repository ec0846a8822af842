import { parseXml } from '../../xml/parse';
import { type Configuration, configurationOf, type Service } from './services';

type Attributes = Readonly<Record<string, string>>;

function attributeSet(kind: 'instance' | 'meta', owner: string, attributes: Attributes): string {
  const pairs = Object.entries(attributes).map(
    ([name, value]) => `<nvpair id="${owner}-${name}" name="${name}" value="${value}"/>`,
  );
  return `<${kind}_attributes id="${owner}-${kind}">${pairs.join('')}</${kind}_attributes>`;
}

export const DISABLED = { 'target-role': 'Stopped' };

export function primitive(id: string, type = 'Dummy', parameters: Attributes = {}, meta: Attributes = {}): string {
  const sets = attributeSet('instance', id, parameters) + attributeSet('meta', id, meta);
  return `<primitive id="${id}" class="ocf" provider="heartbeat" type="${type}">${sets}</primitive>`;
}

export const group = (id: string, ...members: string[]): string => `<group id="${id}">${members.join('')}</group>`;

export const clone = (id: string, member: string, meta: Attributes = {}): string =>
  `<clone id="${id}">${member}${attributeSet('meta', id, meta)}</clone>`;

export const colocation = (dependent: string, primary: string, { score = 'INFINITY', role = 'Started' } = {}): string =>
  `<rsc_colocation id="${dependent}-${primary}" rsc="${dependent}" with-rsc="${primary}" with-rsc-role="${role}" score="${score}"/>`;

/** What the judge reads from these pieces of a CIB. */
export function configured(resources: readonly string[], constraints: readonly string[] = []): Configuration {
  const sections = `<resources>${resources.join('')}</resources><constraints>${constraints.join('')}</constraints>`;
  return configurationOf(parseXml(`<configuration><crm_config/><nodes/>${sections}</configuration>`));
}

export const serviceOf = (resource: string): Service => configured([resource]).services[0] as Service;
