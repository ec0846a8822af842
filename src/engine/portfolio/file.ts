import { gzipSync, strFromU8, strToU8, zipSync } from 'fflate';
import * as z from 'zod/mini';
import { RELEASE } from '../../kernel/release';
import type { LabFiles } from '../../lab/format/files';
import { FILES } from '../../lab/format/mistakes';
import { gunzip } from '../../lab/format/pack';
import { LabError } from '../../lab/format/problem';
import { zipEntries } from '../../lab/format/zip';
import { readAs } from '../class/code';
import { RefusalError } from '../class/refusal';
import { resultSchema, sealed } from '../class/result';
import { type Cluster, isClusterId } from '../clusters/cluster';
import { markSchema } from '../persistence/portable';
import { WORLD_BYTES_MAX } from '../persistence/world-size';
import type { KeptResult } from '../persistence/world-store';
import { JsonPool, readPool } from './json-pool';

const INDEX = 'quorate-work.json';
const WORLDS = 'worlds.txt.gz';
const UNPACKED_BYTES_MAX = 2 * WORLD_BYTES_MAX;

const count = z.int().check(z.minimum(0));

const filesSchema = z.record(z.string(), z.string());
const marksSchema = z.record(z.string(), markSchema);

const clusterSchema = z.object({
  id: z.string().check(z.refine(isClusterId)),
  name: z.object({ en: z.string(), ko: z.string() }),
  isNamed: z.optional(z.literal(true)),
  source: z.optional(z.string()),
} satisfies Record<Exclude<keyof Cluster, 'keptFor' | 'isEarlier'>, z.ZodMiniType>);

const indexSchema = z.object({
  quorate: z.literal('work'),
  format: z.literal(1),
  release: z.string(),
  name: z.string(),
  sender: z.optional(z.string()),
  /** The lab or cluster that was open. */
  open: z.nullable(z.string()),
  marks: marksSchema,
  /** What the page stores. The engine only carries it. */
  page: z.optional(z.unknown()),
  backups: z.array(z.object({ lab: z.string(), line: count })),
  clusters: z.optional(z.array(z.extend(clusterSchema, { line: count }))),
  /** The lines of the imported labs' files. */
  labs: z.optional(z.array(count)),
  results: z.array(z.object({ lab: z.string(), learner: z.optional(z.number()), rank: z.number() })),
});

type Index = z.infer<typeof indexSchema>;

export type ClusterBackup = z.infer<typeof clusterSchema> & { readonly text: string };

export interface Portfolio extends Pick<Index, 'name' | 'sender' | 'open' | 'marks' | 'page'> {
  readonly backups: readonly { readonly lab: string; readonly text: string }[];
  readonly clusters?: readonly ClusterBackup[];
  readonly labs?: readonly LabFiles[];
  readonly results: readonly KeptResult[];
}

export type PortfolioDefect = 'other-file' | 'damaged' | 'newer';

/** A lab's last result is its best, and has no number, as in the files of releases that kept only one. */
function resultPath(results: readonly { readonly lab: string }[], at: number): string {
  const lab = results[at]?.lab;
  const later = results.slice(at + 1).filter((each) => each.lab === lab).length;
  return `results/${lab}${later > 0 ? `.${later + 1}` : ''}.result.json`;
}

export function packPortfolio(portfolio: Portfolio): Uint8Array<ArrayBuffer> {
  const { backups, clusters = [], labs = [], results, marks, ...rest } = portfolio;
  const pool = new JsonPool();
  const index: Index = {
    quorate: 'work',
    format: 1,
    release: RELEASE,
    ...rest,
    marks: marksSchema.parse(marks),
    backups: backups.map(({ lab, text }) => ({ lab, line: pool.add(text) })),
    clusters: clusters.map(({ text, ...cluster }) => ({ ...clusterSchema.parse(cluster), line: pool.add(text) })),
    labs: labs.map((files) => pool.add(JSON.stringify(files))),
    results: results.map(({ lab, learner, rank }) => ({ lab, learner, rank })),
  };
  return new Uint8Array(
    zipSync({
      [INDEX]: strToU8(JSON.stringify(index)),
      ...Object.fromEntries(results.map(({ text }, at) => [resultPath(results, at), strToU8(text)])),
      [WORLDS]: [gzipSync(strToU8(pool.text)), { level: 0 }],
    }),
  );
}

export function readPortfolio(bytes: Uint8Array): Portfolio | PortfolioDefect {
  try {
    return unpack(bytes);
  } catch (error) {
    if (error instanceof RefusalError) return error.refused.reason === 'release' ? 'newer' : 'damaged';
    if (error instanceof LabError || error instanceof RangeError) return 'damaged';
    throw error;
  }
}

function unpack(bytes: Uint8Array): Portfolio | 'other-file' {
  const entries = zipEntries(bytes, INDEX);
  // Safari unpacks downloads, so the file may have been zipped again with a folder around it.
  const find = (path: string) => entries.find((entry) => `/${entry.path.replaceAll('\\', '/')}`.endsWith(`/${path}`));
  if (!find(INDEX)) return 'other-file';
  let unpacked = 0;
  const read = (path: string) => {
    const entry = find(path);
    unpacked += entry?.size ?? 0;
    if (!entry || unpacked > UNPACKED_BYTES_MAX) throw new RefusalError('unreadable', path);
    return entry.read();
  };
  const readResult = (path: string) => {
    const text = strFromU8(read(path));
    const result = readAs(resultSchema, text);
    if (sealed(result).seal !== result.seal) throw new RefusalError('unreadable', path);
    return { text, attempt: result.attempt };
  };
  const index = indexSchema.parse(readAs(indexSchema, strFromU8(read(INDEX))));
  const pool = readPool(strFromU8(gunzip(read(WORLDS), WORLDS, UNPACKED_BYTES_MAX, FILES.damaged())), WORLD_BYTES_MAX);
  return {
    ...index,
    backups: index.backups.map(({ lab, line }) => ({ lab, text: pool[line] ?? '' })),
    clusters: index.clusters?.map(({ line, ...cluster }) => ({ ...cluster, text: pool[line] ?? '' })),
    labs: index.labs?.map((line) => readAs(filesSchema, pool[line] ?? '')),
    results: index.results.map((result, at) => ({ ...result, ...readResult(resultPath(index.results, at)) })),
  };
}
