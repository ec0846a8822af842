import { lookup, readFileIfThere, writeFile } from '../../../machine/files';
import type { Machine } from '../../../world/machine';
import type { World } from '../../../world/world';

export const UNIT = 'virtualbmc.service';
const FOLDER = '/root/.vbmc';

/** A virtual management board: which guest it switches, and who may. Its file is all there is of it. */
export interface Board {
  readonly domain: string;
  readonly username: string;
  readonly password: string;
  readonly address: string;
  readonly port: number;
  readonly uri: string;
  readonly active: boolean;
}

export const boardFolder = (domain: string): string => `${FOLDER}/${domain}`;

export function readBoard(host: Machine, domain: string): Board | undefined {
  const text = readFileIfThere(host, `${boardFolder(domain)}/config`);
  if (text === undefined) return undefined;
  const values = new Map(
    text
      .split('\n')
      .flatMap((line) => [...line.matchAll(/^(\w+)\s*=\s*(.*)$/g)])
      .map((found) => [found[1], found[2] ?? '']),
  );
  return {
    domain,
    username: values.get('username') ?? 'admin',
    password: values.get('password') ?? 'password',
    address: values.get('address') ?? '::',
    port: Number(values.get('port')) || 623,
    uri: values.get('libvirt_uri') ?? 'qemu:///system',
    active: values.get('active') === 'True',
  };
}

export function boards(host: Machine): Board[] {
  const folder = lookup(host, FOLDER);
  const names = folder?.kind === 'directory' ? Object.keys(folder.entries).sort() : [];
  return names.flatMap((name) => readBoard(host, name) ?? []);
}

export function writeBoard(world: World, host: Machine, board: Board): void {
  const { domain, username, password, address, port, uri, active } = board;
  const text =
    `[VirtualBMC]\nusername = ${username}\npassword = ${password}\naddress = ${address}\nport = ${port}\n` +
    `domain_name = ${domain}\nlibvirt_uri = ${uri}\nactive = ${active ? 'True' : 'False'}\n\n`;
  writeFile(host, `${boardFolder(domain)}/config`, text, {
    time: world.epoch + world.now,
    makeParents: true,
    mode: 0o600,
  });
}
