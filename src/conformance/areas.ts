import type { ToolSetName } from '../world/tool-set';
import type { ConformanceOptions, ConformanceResult } from './recording';

type Runner = (data: string, options: ConformanceOptions) => Promise<ConformanceResult>;

/** Areas by name, loaded on demand. */
const areas: Record<string, () => Promise<Runner>> = {
  agents: async () => (await import('./agents')).runAgentsConformance,
  cli: async () => (await import('./cli')).runCliConformance,
  scheduler: async () => (await import('./scheduler')).runSchedulerConformance,
  host: async () => (await import('./host')).runHostConformance,
  shell: async () => (await import('./shell')).runShellConformance,
  course: async () => (await import('./course')).runCourseConformance,
  cluster: async () => (await import('./cluster')).runClusterConformance,
  troubles: async () => {
    const { runClusterConformance } = await import('./cluster');
    return async (data, options) => ({ ...(await runClusterConformance(data, options)), area: 'troubles' });
  },
  'operations-current': async () => {
    const { runClusterConformance } = await import('./cluster');
    return async (data, options) => ({
      ...(await runClusterConformance(data, { ...options, tools: 'current' })),
      area: 'operations-current',
    });
  },
  rehearsal: async () => (await import('./rehearsal')).runRehearsalConformance,
  faults: async () => (await import('./faults')).runFaultConformance,
  pcs: async () => {
    const { runPcsConformance } = await import('./pcs');
    return (data, options) => runPcsConformance('pcs', data, options);
  },
  'pcs-course': async () => {
    const { runPcsConformance } = await import('./pcs');
    return (data, options) => runPcsConformance('pcs-course', data, options);
  },
  'pcs-course-current': async () => (await import('./pcs-current')).currentPcsRunner('pcs-course'),
  'pcs-admin-current': async () => (await import('./pcs-current')).currentPcsRunner('pcs-admin'),
  'pcs-resources-current': async () => (await import('./pcs-current')).currentPcsRunner('pcs-resources'),
};

export const AREA_NAMES = Object.keys(areas);

/** The areas whose replays can use either tool set. */
export const AREAS_WITH_TOOLS = ['cli', 'cluster', 'faults', 'operations-current', 'pcs', 'pcs-course', 'troubles'];

export const canReplayWith = (area: string, tools?: ToolSetName): boolean =>
  tools !== 'current' || AREAS_WITH_TOOLS.includes(area);

/** Loads the replay of an area; undefined for an unknown area. */
export function areaRunner(name: string): (() => Promise<Runner>) | undefined {
  return Object.hasOwn(areas, name) ? areas[name] : undefined;
}
