import { isSyllabusPath } from '../../../course/syllabus/model';
import type { ChosenFile } from '../../../engine/incident/protocol';
import { GIVEN_BYTES_MAX } from '../../../incidents/limits';
import { LabError } from '../../../lab/format/problem';
import { zipEntries } from '../../../lab/format/zip';
import { bytesOf, packingOf } from '../../shared/files/read-file';

const LAB = /(^|[/\\])lab\.ya?ml$/i;
const WORK = /(^|[/\\])quorate-work\.json$|\.quorate( ?\(\d+\))?\.zip$/i;
const WORLD = /\.json( \(\d+\))?(\.gz)?$/i;
const INCIDENT =
  /\.(xml|live|raw|log|bz2|tbz2?|tar|t?gz|t?xz|zst|7z|rar)$|(^|\/)(pe-(input|warn|error)-\d|cib\b|corosync\.|pacemaker\.|messages\b|syslog\b|journal)[^/]*$/i;
/** How the output of `crm configure show`, `pcs config` or a status begins. A guide begins with words or a prompt. */
const CLUSTER_OUTPUT =
  /^(?:node (?:\d+: |\$id=)?\S+[ \\]*$|primitive \S+ \S|Cluster (?:[Nn]ame:|Summary:)|Stack: corosync)/;
const HEAD_BYTES = 1024;

/** What dropped files are, by their names or those in their zip. Null if nothing tells. */
export async function kindOf(
  files: readonly ChosenFile[],
): Promise<'lab' | 'syllabus' | 'work' | 'world' | 'incident' | null> {
  const [first] = files;
  if (!first) return null;
  const isAlone = files.length === 1;
  if (isAlone && WORLD.test(first.path) && (await packingOf(first.file)) !== 'zip') return 'world';
  if (first.file.size > GIVEN_BYTES_MAX) return 'incident';
  const paths = isAlone && /\.zip$/i.test(first.path) ? await pathsInZip(first.file) : files.map(({ path }) => path);
  if ([first.path, ...paths].some((path) => WORK.test(path))) return 'work';
  if (paths.some(isSyllabusPath)) return 'syllabus';
  if (paths.some((path) => LAB.test(path))) return 'lab';
  if (paths.some((path) => INCIDENT.test(path))) return 'incident';
  const head = new TextDecoder().decode(await bytesOf(first.file, HEAD_BYTES));
  // A zip that was cut short has no directory, but still begins with its first file's name.
  if (/^PK.*quorate-work\.json/s.test(head)) return 'work';
  if (CLUSTER_OUTPUT.test(head.trimStart().split(/\r?\n/)[0] ?? '')) return 'incident';
  return /^\s*<.*\bcib\s|^\s*<cib\s/s.test(head) ? 'incident' : null;
}

async function pathsInZip(zip: File): Promise<string[]> {
  try {
    return zipEntries(await bytesOf(zip), zip.name).map(({ path }) => path);
  } catch (error) {
    if (error instanceof LabError) return [];
    throw error;
  }
}
