import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

export interface Notice {
  readonly title: string;
  readonly body: string;
  /** Names of files in licenses/, which are printed once at the end. */
  readonly texts: readonly string[];
}

const BUF = 'Copyright Buf Technologies, Inc.';

/** Packages that are published without a license file. The copyright lines are from their sources and manifests. */
const WITHOUT_LICENSE_FILE: Readonly<Record<string, Omit<Notice, 'title'>>> = {
  '@bufbuild/cel': { body: BUF, texts: ['Apache-2.0'] },
  '@bufbuild/cel-spec': { body: BUF, texts: ['Apache-2.0'] },
  '@bufbuild/protobuf': {
    body: `${BUF}\nCopyright 2008 Google Inc. All rights reserved.`,
    texts: ['Apache-2.0', 'BSD-3-Clause'],
  },
  '@sqlite.org/sqlite-wasm': {
    body: 'Packaged by Thomas Steiner. SQLite is in the public domain.\nIts Emscripten runtime: Copyright the Emscripten authors (MIT).',
    texts: ['Apache-2.0', 'MIT'],
  },
  '@xterm/addon-serialize': { body: 'Copyright (c) The xterm.js authors', texts: ['MIT'] },
  'xz-decompress': { body: 'Copyright Tim Perry', texts: ['MIT'] },
};

const LICENSE_FILE = /^(licen[sc]e|copying|notice|third-?party-?(notices|licen[sc]e))\b/i;

/** The folder of the package that a bundled module comes from, if it is not one of ours. */
export const packageFolder = (moduleId: string): string | undefined =>
  /^[^\0].*\/node_modules\/(@[^/]+\/)?[^/]+/.exec(moduleId)?.[0];

/** Throws for a package whose license is unknown, so that it can't ship unnoticed. */
export function packageNotice(folder: string): Notice {
  const { name, version, license } = JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8'));
  const title = `${name} ${version} (${license})`;
  const body = licenseTexts(folder);
  const notice = body ? { body, texts: [] } : WITHOUT_LICENSE_FILE[name];
  if (!notice) throw new Error(`${name} has no license file: add it to tools/build/notices/packages.ts`);
  return { title, ...notice };
}

function licenseTexts(folder: string): string {
  return readdirSync(folder, { withFileTypes: true })
    .filter((entry) => entry.isFile() && LICENSE_FILE.test(entry.name))
    .map(({ name }) => readFileSync(join(folder, name), 'utf8').replaceAll('\r', '').trim())
    .join('\n\n');
}
