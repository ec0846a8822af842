// Packages carry other people's work inside them, and the build strips the comments that say so.
import { existsSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { type Notice, packageFolder, packageNotice } from './packages.ts';

/** Work inside a package that neither the package's license files nor one of its dependencies account for. */
interface Embedded extends Notice {
  /** Matches the paths of the modules that hold it. */
  readonly within: RegExp;
  /** The file, if it is a font or an image. */
  readonly asset?: string;
}

const EMBEDDED: readonly Embedded[] = [
  {
    within: /\/monaco-editor\/.*\/codicon\.css$/,
    asset: 'codicon.ttf',
    title: 'Codicons, the icon font in monaco-editor (CC-BY-4.0)',
    body: `Copyright (c) Microsoft Corporation. From https://github.com/microsoft/vscode-codicons, unchanged.
Licensed under Creative Commons Attribution 4.0 International: https://creativecommons.org/licenses/by/4.0/legalcode`,
    texts: [],
  },
  {
    within: /\/dompurify\.js$/,
    title: "DOMPurify's copyright (Apache-2.0 or MPL-2.0), and Babel's helpers in it (MIT)",
    body: 'DOMPurify: (c) Cure53 and other contributors\nBabel: Copyright (c) 2014-present, Facebook, Inc.',
    texts: ['MIT'],
  },
  {
    within: /\/@xterm\//,
    title: 'Parts of Visual Studio Code and term.js in xterm.js and its add-ons (MIT)',
    body: `Copyright (c) Microsoft Corporation. All rights reserved.
Copyright (c) 2012-2013, Christopher Jeffrey
Copyright (c) 2011 Fabrice Bellard`,
    texts: ['MIT'],
  },
  {
    within: /\/xz-decompress\//,
    title: 'xzwasm and walloc (MIT) and XZ Embedded (public domain) in xz-decompress',
    body: `xzwasm: Copyright (c) Steve Sanderson
walloc: Copyright (c) 2020 Igalia, S.L.
XZ Embedded: by Lasse Collin and Igor Pavlov`,
    texts: ['MIT'],
  },
  {
    within: /\/d3-array\//,
    title: 'quickselect in d3-array (ISC)',
    body: 'Copyright 2018 Vladimir Agafonkin',
    texts: ['ISC'],
  },
];

/** The first group is the first word of the holder's name. */
const COPYRIGHT = /(?:Copyright|@license .*\(c\))(?: |\(c\)|©|\d|[-,]|present|The )+([A-Z][\w.]*\w)/g;
const ASSET = /[\w.-]+\.(?:ttf|otf|woff2?|png|gif|jpe?g|svg)\b/;
const STYLE_URL = /url\(["']?(?!data:)([^)"']+)/g;
const COPY = /\/(?:external|vendor|third[-_]?party)\/((?:@[^/]+\/)?[^/]+)\//;

/** The notices for what the bundled modules hold beyond their own packages. Throws for anything whose license is unknown. */
export function embeddedNotices(moduleIds: Iterable<string>): Notice[] {
  const known = new Map<string, Notice>();
  const noticeOf = (folder: string) =>
    known.get(folder) ?? (known.set(folder, packageNotice(folder)).get(folder) as Notice);
  return [...new Set(moduleIds)].flatMap((id) => {
    const [path = ''] = id.split('?');
    const folder = packageFolder(path);
    if (!folder || !existsSync(path)) return [];
    const declared = EMBEDDED.filter(({ within }) => within.test(path));
    const notices = [...copiedPackages(folder, path).map(noticeOf), ...declared];
    const source = readFileSync(path, 'utf8');
    const refuse = (what: string) =>
      new Error(`${path} holds ${what}: add its notice to tools/build/notices/embedded.ts`);
    for (const [line, holder = ''] of source.matchAll(COPYRIGHT))
      if (![noticeOf(folder), ...notices].some(({ body }) => body.includes(holder))) throw refuse(`"${line}"`);
    const files = path.endsWith('.css') ? [...source.matchAll(STYLE_URL)].map(([, url = '']) => url) : [basename(path)];
    for (const file of files.flatMap((name) => ASSET.exec(name) ?? []))
      if (!declared.some(({ asset }) => asset === file)) throw refuse(file);
    return notices;
  });
}

/** The folders of the packages that a module is a copy from: it lies in a folder with a dependency's name, or in one for such copies. */
function copiedPackages(folder: string, path: string): string[] {
  const inside = path.slice(folder.length);
  const { dependencies = {} } = JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8'));
  const names = [
    ...Object.keys(dependencies).filter((name) => inside.includes(`/${name}/`)),
    ...(COPY.exec(inside)?.slice(1) ?? []),
  ];
  const siblings = folder.replace(/(@[^/]+\/)?[^/]+$/, '');
  return names.map((name) => {
    const original = [join(folder, 'node_modules', name), join(siblings, name)].find((each) => existsSync(each));
    if (!original)
      throw new Error(`${path} is a copy of ${name}: install that package, so that its license can be read`);
    return original;
  });
}
