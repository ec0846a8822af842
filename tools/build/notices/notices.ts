import { join } from 'node:path';
import { normalizePath, type Plugin } from 'vite';
import { readText } from '../content-files.mjs';
import { ROOT } from '../graph.ts';
import { embeddedNotices } from './embedded.ts';
import { type Notice, packageFolder, packageNotice } from './packages.ts';

export const NOTICES_FILE = 'THIRD-PARTY-NOTICES.txt';

const FONTS = [
  { family: 'Quorate Mono', original: 'D2Coding', version: '1.3.2' },
  { family: 'Quorate Sans', original: 'Pretendard', version: '1.3.9' },
];

const read = (path: string) => readText(join(ROOT, path)).trim();

/** Adds the notices for everything in the bundle. `moreModules`: ids of modules that were bundled separately. */
export function notices(moreModules: () => Promise<Iterable<string>> = async () => []): Plugin {
  return {
    name: 'quorate-notices',
    apply: 'build',
    async generateBundle(_options, bundle) {
      const modules = Object.values(bundle).flatMap((file) => (file.type === 'chunk' ? file.moduleIds : []));
      // Without a byte order mark, browsers guess the encoding of a text file that a server sends without one.
      const source = `\ufeff${noticesText([...modules, ...(await moreModules())])}`;
      this.emitFile({ type: 'asset', fileName: NOTICES_FILE, source });
    },
  };
}

export function noticesText(modules: readonly string[]): string {
  const moduleIds = modules.map(normalizePath);
  const hasFonts = moduleIds.some((id) => id.includes('/src/pages/shared/styles/'));
  const folders = new Set(moduleIds.flatMap((id) => packageFolder(id) ?? []));
  const others = [...[...folders].map(packageNotice), ...embeddedNotices(moduleIds)];
  const entries: Notice[] = [
    { title: 'Quorate (MIT)', body: read('LICENSE'), texts: [] },
    ...(hasFonts ? FONTS.map(fontNotice) : []),
    bundlerNotice(),
    ...[...new Map(others.map((notice) => [notice.title, notice])).values()].sort((a, b) =>
      a.title < b.title ? -1 : 1,
    ),
  ];
  const texts = [...new Set(entries.flatMap(({ texts }) => texts))].sort();
  const sections = [
    ...entries.map(({ title, body, texts }) =>
      section(title, texts.length > 0 ? `${body}\n\nLicense text at the end of this file: ${texts.join(', ')}` : body),
    ),
    ...texts.map((name) => section(`License text: ${name}`, read(`tools/build/notices/licenses/${name}.txt`))),
  ];
  return `Licenses and third-party notices\n\nThe build generates this file from the code and fonts that it contains.\n\n${sections.join('\n')}`;
}

const section = (title: string, body: string) => `${'='.repeat(80)}\n${title}\n${'='.repeat(80)}\n\n${body}\n`;

const fontNotice = ({ family, original, version }: (typeof FONTS)[number]): Notice => ({
  title: `${family}, a renamed subset of ${original} ${version} (OFL-1.1)`,
  body: read(`src/pages/shared/fonts/OFL-${original}.txt`),
  texts: [],
});

/** Vite's license file goes on with its own dependencies, none of which reach the output. */
const bundlerNotice = (): Notice => ({
  title: 'Runtime helpers of Vite and Rolldown (MIT)',
  body: `${read('node_modules/vite/LICENSE.md').split('\n# Licenses of bundled')[0]}\n${read('node_modules/rolldown/LICENSE')}`,
  texts: [],
});
