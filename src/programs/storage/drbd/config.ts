import { baseName, normalizePath, parentPath, peekInode, readFileIfThere } from '../../../machine/files';
import { fnmatch } from '../../../shell/fnmatch';
import { isDrbd9 } from '../../../storage/drbd/states';
import type { Machine } from '../../../world/machine';
import { refuse } from '../../kit/errors';
import { checkConflicts, checkResource } from './consistency';
import { type ResourceConfig, readResource, readStatements } from './resource';
import { readOptions, readSection, type Scope, type Sections } from './sections';
import { BAD_CONFIG, type Reading, Tokens } from './tokens';

export const CONFIG_FILE = '/etc/drbd.conf';

export interface Config {
  readonly path: string;
  /** With the section `global`. */
  readonly common: Sections;
  readonly resources: ResourceConfig[];
}

/** Each with the name that the statement gives it. */
function includedFiles(machine: Machine, tokens: Tokens): [path: string, name: string][] {
  const typed = tokens.string();
  tokens.end();
  const pattern = normalizePath(typed, parentPath(tokens.path));
  const folder = peekInode(machine, parentPath(pattern));
  const names = Object.keys(folder?.kind === 'directory' ? folder.entries : {}).filter((name) =>
    fnmatch(baseName(pattern), name),
  );
  if (names.length === 0 && !/[*?[]/.test(typed)) tokens.fail(`Failed to open include file '${typed}'.`);
  return names.sort().map((name) => [`${parentPath(pattern)}/${name}`, typed.replace(/[^/]*$/, () => name)]);
}

function readShared(tokens: Tokens, sections: Sections, name: 'common' | 'global'): void {
  const scope: Scope = { name, sections, own: new Map(), resource: { name, place: tokens.laterPlace } };
  tokens.claim(name === 'global' ? "global section 'global'" : "resource section 'common'");

  if (name === 'global') readOptions(tokens, scope, name);
  else readStatements(tokens, (keyword) => readSection(tokens, scope, keyword));
}

function failIfInvalid({ complaints }: Reading): void {
  if (complaints.length > 0) refuse(complaints.join('\n'), BAD_CONFIG);
}

/** Reads a configuration with all that it includes. Refuses one with mistakes. */
export function readConfig(machine: Machine, path: string): Config {
  const config: Config = { path, common: {}, resources: [] };
  const reading: Reading = { isDrbd9: isDrbd9(machine), complaints: [], claims: new Map() };
  const newer = reading.isDrbd9 ? ' |\n\trequire-drbd-module-version-{eq,ne,gt,ge,lt,le}' : '';

  const files = new Map([[path, path]]);
  for (const [file, name] of files) {
    const text = readFileIfThere(machine, file) ?? refuse(`Can not open '${file}': No such file or directory`, 20);
    const tokens = new Tokens(reading, file, name, text);

    for (let keyword = tokens.next(); keyword !== ''; keyword = tokens.next()) {
      if (keyword === 'include') for (const included of includedFiles(machine, tokens)) files.set(...included);
      else if (keyword === 'resource') config.resources.push(readResource(tokens));
      else if (keyword === 'common' || keyword === 'global') readShared(tokens, config.common, keyword);
      else if (keyword === 'skip') tokens.skipSection();
      else tokens.unknown(`global | common | resource | skip | include${newer}`);
    }
  }
  failIfInvalid(reading);

  for (const resource of config.resources) checkResource(reading, resource);
  failIfInvalid(reading);

  checkConflicts(reading, config.resources);
  failIfInvalid(reading);
  return config;
}
