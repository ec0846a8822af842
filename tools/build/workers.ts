import { basename, join, resolve } from 'node:path';
import { build, type Plugin, type Rolldown } from 'vite';
import { chunkGroups, type Group } from './chunks.ts';
import { contentFiles } from './content-files.mjs';
import { retriedDownloads } from './downloads.ts';
import { ChunkGraph, filesBelow, ROOT, sourcePath } from './graph.ts';
import { labs } from './labs.ts';
import { startWorlds } from './worlds.ts';

const WORKERS = { worker: 'src/engine/worker.ts', 'studio-worker': 'src/pages/studio/worker.ts' } as const;
export type WorkerName = keyof typeof WORKERS;
const NAMES = Object.keys(WORKERS) as WorkerName[];

const URL_QUERY = '?worker&url';
const URL_MODULE = '\0worker-url:';
const ENTRY_MODULE = '\0worker-entry:';

/** What runs by itself on a machine with the cluster's packages, which nearly every lab has. */
const CLUSTER_SERVICES = [
  'cluster/agents/services',
  'cluster/corosync/services',
  'cluster/crm/services',
  'cluster/dlm/agent',
  'cluster/pcs/services',
  'network/firewall/services',
  'services/httpd/agent',
  'services/tomcat/agent',
  'storage/lvm/agents/services',
  'storage/nfs/agents/services',
  'storage/target/services',
];

/** `offerPackages` loads those of all families at once. */
const PACKAGE_LISTS = filesBelow(['src/programs'])
  .map(sourcePath)
  .filter((path) => /^src\/programs\/(?!kit\/)[^/]+\/[^/]+\/packages\.ts$/.test(path));

/** What a world with a cluster needs for its first prompt and its first view. */
const CLUSTER = [
  ...CLUSTER_SERVICES.map((path) => `src/programs/${path}.ts`),
  'src/views/resources.ts',
  'src/views/client-probe.ts',
  'src/views/mechanism.ts',
];
const LAB_READER = ['src/engine/labs/lab-registry.ts'];
const SYSTEMCTL = ['src/programs/system/systemd/systemctl.ts'];
const VIRSH = ['src/programs/virt/hypervisor/virsh/virsh.ts'];

/** Code that is loaded together. A request costs a slow computer more than a few unused kilobytes do. */
const GROUPS: readonly Group[] = [
  ['dispatch', [WORKERS.worker]],
  // With the variables, a drill's ticket needn't wait for the lab reader.
  ['engine', ['src/engine/serve.ts', 'src/lab/format/variables.ts']],
  ['studio', [WORKERS['studio-worker']]],
  [
    'families',
    ['src/programs/families.ts', 'src/simulation/drivers.ts', 'src/programs/storage/storage-utils/services.ts'],
  ],
  ['packages', PACKAGE_LISTS],
  // Neither the first prompt nor the first lab's goals wait for what only the other needs.
  ['cluster-state', CLUSTER, LAB_READER],
  ['lab-registry', LAB_READER],
  ['cluster', CLUSTER],
  ['crm', ['src/programs/cluster/crm/programs.ts']],
  ['pcs', ['src/programs/cluster/pcs/load.ts']],
  // Without a group, each of these arrives in up to two dozen small files.
  ['nfs', ['src/programs/storage/nfs/services.ts']],
  ['command-kit', SYSTEMCTL, VIRSH],
  ['systemctl', SYSTEMCTL],
  ['virsh', VIRSH],
  ['trials', ['src/engine/feeds/health-trials.ts', 'src/lab/grading/behaviours.ts']],
  ['weaknesses', ['src/lab/grading/weaknesses/index.ts']],
  ['later-syntax', ['src/programs/cluster/pcs/profile/later-syntax-error.ts']],
  ['revision-files', ['src/lab/format/revision-files.ts']],
  ['drill-ticket', ['src/engine/drills/linked-ticket.ts']],
];

/** For both bundles. Lazy imports of modules that other code imports statically are intended. */
export const CHECKS = { ineffectiveDynamicImport: false, ineffectiveChunkOptimization: false, bundlerTimings: false };

export interface WorkerBundle {
  readonly graph: ChunkGraph;
  entry(name: WorkerName): Rolldown.OutputChunk;
}

/**
 * Bundles the engine's and the studio's worker together, beside the pages, so that they share one copy of the simulator.
 * Vite would bundle each by itself. Pages import a worker's URL with Vite's own `?worker&url`, which also works in development.
 */
export function sharedWorkers(): { plugin: Plugin; bundle(): Promise<WorkerBundle> } {
  let building: Promise<WorkerBundle> | undefined;
  const bundle = () => (building ??= bundleWorkers());
  const plugin: Plugin = {
    name: 'quorate-workers',
    apply: 'build',
    enforce: 'pre',
    buildStart() {
      building = undefined;
      // A failure is reported by the hooks that wait for the bundle.
      bundle().catch(() => {});
    },
    resolveId: {
      filter: { id: /\?worker&url$/ },
      handler(id, importer = '') {
        const path = sourcePath(resolve(importer, '..', id.slice(0, -URL_QUERY.length)));
        const name = NAMES.find((each) => WORKERS[each] === path);
        return name && URL_MODULE + name;
      },
    },
    load: {
      filter: { id: new RegExp(`^${URL_MODULE}`) },
      async handler(id) {
        const { fileName } = (await bundle()).entry(id.slice(URL_MODULE.length) as WorkerName);
        return `export default new URL(/* @vite-ignore */ ${JSON.stringify(basename(fileName))}, import.meta.url).href;`;
      },
    },
    async generateBundle(_options, pages) {
      for (const { fileName, code } of (await bundle()).graph.chunks)
        if (!(fileName in pages)) this.emitFile({ type: 'asset', fileName, source: code });
    },
  };
  return { plugin, bundle };
}

/** An entry only imports its worker's module, so that it has nothing that another chunk could import. */
const entryModules: Plugin = {
  name: 'quorate-worker-entries',
  enforce: 'pre',
  resolveId: { filter: { id: new RegExp(`^${ENTRY_MODULE}`) }, handler: (id) => id },
  load: {
    filter: { id: new RegExp(`^${ENTRY_MODULE}`) },
    handler: (id) => `import ${JSON.stringify(join(ROOT, WORKERS[id.slice(ENTRY_MODULE.length) as WorkerName]))};`,
  },
};

async function bundleWorkers(): Promise<WorkerBundle> {
  const input = Object.fromEntries(NAMES.map((name) => [name, ENTRY_MODULE + name]));
  const [{ output }] = (await build({
    root: ROOT,
    configFile: false,
    publicDir: false,
    logLevel: 'warn',
    plugins: [entryModules, labs(), contentFiles(), startWorlds(), retriedDownloads()],
    define: { 'process.env.NODE_ENV': '"production"' },
    build: {
      target: 'es2025',
      write: false,
      reportCompressedSize: false,
      // In library mode Vite leaves out its preload helper, which needs a document.
      lib: { entry: WORKERS.worker, formats: ['es'] },
      rolldownOptions: {
        input,
        checks: CHECKS,
        preserveEntrySignatures: false,
        output: {
          minify: true,
          comments: false,
          entryFileNames: 'assets/[name]-[hash].js',
          chunkFileNames: 'assets/[name]-[hash].js',
          codeSplitting: { groups: [chunkGroups(GROUPS)] },
        },
      },
    },
  })) as [Rolldown.RolldownOutput];
  const graph = new ChunkGraph(output);
  checkEntries(graph.chunks);
  return { graph, entry: (name) => graph.chunkOf(ENTRY_MODULE + name) };
}

type Linked = Pick<Rolldown.OutputChunk, 'fileName' | 'isEntry' | 'imports' | 'dynamicImports'>;

/** WebKit evaluates a worker's entry a second time when a chunk imports it, which starts a second engine. */
export function checkEntries(chunks: readonly Linked[]): void {
  const entries = chunks.filter(({ isEntry }) => isEntry).map(({ fileName }) => fileName);
  for (const { fileName, imports, dynamicImports } of chunks) {
    const entry = [...imports, ...dynamicImports].find((file) => entries.includes(file));
    if (entry) throw new Error(`${fileName} imports the worker entry ${entry}, which WebKit would evaluate twice`);
  }
}
