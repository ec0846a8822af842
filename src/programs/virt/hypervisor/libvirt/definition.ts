import { randomHex, randomUuid } from '../../../../kernel/random';
import { removeFileIfThere, writeFile } from '../../../../machine/files';
import type { Machine } from '../../../../world/machine';
import type { World } from '../../../../world/world';
import type { Element } from '../../../../world/xml';
import { formatXml, LIBVIRT } from '../../../../xml/format';
import { element } from '../../../../xml/new';
import { parseXml, withoutComments, XmlError } from '../../../../xml/parse';
import { childNamed } from '../../../../xml/walk';
import { LibvirtError, onFiles } from './errors';

/* What the XML of domains, networks and pools has in common. */

export type Kind = 'domain' | 'network' | 'pool';

const FOLDERS = { domain: '/etc/libvirt/qemu', network: '/etc/libvirt/qemu/networks', pool: '/etc/libvirt/storage' };

/** Where libvirt shows a mistake: the line, and below it a mark under where the parser stopped, counted in bytes. */
function marked({ source, complaints }: XmlError): string {
  const { text } = source;
  const taken = complaints[0]?.taken ?? 0;
  let at = taken;
  while (at > 0 && text[at] === '\n') at--;
  const start = text.lastIndexOf('\n', at - 1) + 1;
  const line = text.slice(start).split('\n', 1)[0];
  const before = text.slice(start, taken);
  const dashes = [...before].map((character) => (character === '\t' ? '\t' : '-'.repeat(bytes(character))));
  return `${line || '(null)'}\n${dashes.join('')}^`;
}

function bytes(text: string): number {
  return new TextEncoder().encode(text).length;
}

/** Reads XML; `document` is what libvirt calls it in complaints. Throws LibvirtError. */
export function parseDocument(text: string, document: string): Element {
  try {
    return withoutComments(parseXml(text));
  } catch (error) {
    if (!(error instanceof XmlError)) throw error;
    throw new LibvirtError(`(${document}):${error.line}: ${error.message}\n${marked(error)}`);
  }
}

/** Reads a definition and checks its root element. Throws LibvirtError. */
export function parseDefinition(text: string, kind: Kind | 'volume'): Element {
  const root = parseDocument(text, `${kind === 'pool' || kind === 'volume' ? 'storage_' : ''}${kind}_definition`);
  if (root.name !== kind) throw new LibvirtError(`XML error: expecting root element of '${kind}', not '${root.name}'`);
  checkName(textOf(root, 'name'));
  return root;
}

export function checkName(name: string): void {
  if (name === '') throw new LibvirtError('missing name information');
  if (name.includes('/')) throw new LibvirtError(`XML error: name ${name} cannot contain '/'`);
  if (name.includes('\n')) throw new LibvirtError('XML error: invalid char in name: \n');
  // Names are keys of the world's records.
  if (Object.hasOwn(Object.prototype, name)) throw new LibvirtError(`invalid argument: name '${name}' is reserved`);
}

/** Gives a definition its UUID. Only with the name and the UUID of one of the `others` does it replace that one. Throws LibvirtError. */
export function identify(world: World, definition: Element, others: readonly Element[]): void {
  const name = textOf(definition, 'name');
  checkName(name);
  const digits = (textOf(definition, 'uuid') || randomUuid(world)).toLowerCase().replace(/[-\s]/g, '');
  if (!/^[0-9a-f]{32}$/.test(digits)) throw new LibvirtError('internal error: malformed uuid element');
  const uuid = digits.replace(/(.{8})(.{4})(.{4})(.{4})/, '$1-$2-$3-$4-');
  for (const other of others) {
    const [itsName, itsUuid] = [textOf(other, 'name'), textOf(other, 'uuid')];
    if ((itsName === name) === (itsUuid === uuid)) continue;
    const clash = itsName === name ? 'already exists' : 'is already defined';
    throw new LibvirtError(`operation failed: ${definition.name} '${itsName}' ${clash} with uuid ${itsUuid}`);
  }
  part(definition, 'uuid').text = uuid;
}

export const definitionPath = (kind: Kind, name: string): string => `${FOLDERS[kind]}/${name}.xml`;

/** Keeps the file under /etc/libvirt in step with a definition. */
export function keepFile(world: World, host: Machine, kind: Kind, name: string, config: Element | null): void {
  const [path, time] = [definitionPath(kind, name), world.epoch + world.now];
  onFiles(`cannot write config file '${path}'`, () =>
    config
      ? writeFile(host, path, formatXml(config, LIBVIRT), { time, mode: 0o600, makeParents: true })
      : removeFileIfThere(host, path, time),
  );
}

/** The text of a child element; empty if there is none. */
export function textOf(parent: Element | undefined, name: string): string {
  return (parent && childNamed(parent, name)?.text) ?? '';
}

/** The attributes of a child element; none if there is none. */
export function attributesOf(parent: Element | undefined, name: string): Readonly<Record<string, string>> {
  return (parent && childNamed(parent, name)?.attributes) ?? {};
}

export function childrenNamed(parent: Element | undefined, name: string): Element[] {
  return parent?.children.filter((child) => child.name === name) ?? [];
}

/** A child element to change, made where it is missing; it has at least these attributes. */
export function part(parent: Element, name: string, defaults: Record<string, string> = {}): Element {
  const child = childNamed(parent, name) ?? element(name);
  if (!parent.children.includes(child)) parent.children.push(child);
  child.attributes = { ...defaults, ...child.attributes };
  delete parent.text;
  return child;
}

export function drop(parent: Element, name: string): void {
  parent.children = parent.children.filter((child) => child.name !== name);
}

/** Puts children into the order in which libvirt writes them; others come last. */
export function arrange(parent: Element, order: string): void {
  const names = order.split(' ');
  const place = ({ name }: Element) => (names.includes(name) ? names.indexOf(name) : names.length);
  parent.children.sort((a, b) => place(a) - place(b));
}

/** Attributes without those that have no value. */
export function given(attributes: Record<string, string | undefined>): Record<string, string> {
  return Object.fromEntries(
    Object.entries(attributes).filter((entry): entry is [string, string] => entry[1] !== undefined),
  );
}

export const isMac = (text: string): boolean => /^[0-9a-f]{2}(:[0-9a-f]{2}){5}$/i.test(text);

export const randomMac = (world: World): string => `52:54:00${randomHex(world, 6).replace(/../g, ':$&')}`;
