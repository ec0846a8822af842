import { describe, expect, test } from 'vitest';
import changelog from '../../CHANGELOG.md?raw';
import { labCatalogue, readLabFiles } from '../../src/cli/labs';
import { RELEASE } from '../../src/kernel/release';
import { RELEASE_ONLY } from '../../src/kernel/test-runs';
import { readLab } from '../../src/lab/format/read-lab';
import { releasedRevisions } from '../../src/lab/format/released-revisions';
import { labRevision } from '../../src/lab/format/revision';
import { checkLab } from '../../src/lab/prover/check';
import published from './course-revisions.json';
import { MONDAY, pathOf, reworded } from './specimens';

const course = labCatalogue();

describe.each(course.labs.map(({ id }) => id))('%s', (id) => {
  test('its current revision is kept for a release, and not for a development version', RELEASE_ONLY, async () => {
    const current = labRevision(await course.files(id));
    const kept = releasedRevisions(id).find(({ releases }) => releases.includes(RELEASE));
    expect(kept?.revision, 'see: npm run keep-revisions').toBe(RELEASE.endsWith('-dev') ? undefined : current);
  });

  test('its released revisions have the hashes that results name', () => {
    const kept = releasedRevisions(id);
    expect(kept.map(({ files }) => labRevision(files))).toEqual(kept.map(({ revision }) => revision));
  });
});

test('no earlier release was published without keeping its labs', () => {
  const earlier = (releases: readonly string[]) => new Set(releases.filter((release) => release !== RELEASE));
  const kept = releasedRevisions('first-cluster').flatMap(({ releases }) => releases);
  expect(earlier(kept)).toEqual(earlier(changelog.match(/(?<=^## )[\d.]+/gm) ?? []));
});

test.each(Object.entries(published))('every course lab of %s can still be read as it was', (release, labs) => {
  for (const [id, revision] of Object.entries(labs)) {
    const kept = releasedRevisions(id).find((each) => each.revision === revision);
    expect(kept?.releases, id).toContain(release);
    expect(labRevision(kept!.files), id).toBe(revision);
    expect(readLab(id, kept!.files).goals.length).toBeGreaterThan(0);
  }
});

describe('a lab’s revision', () => {
  const edited = (path: string, from: string | RegExp, to: string) => {
    const files = { ...MONDAY, [path]: MONDAY[path]!.replace(from, to) };
    expect(files).not.toEqual(MONDAY);
    return labRevision(files);
  };

  test('ignores prose, hints, solutions and comments', () => {
    expect(labRevision(reworded(MONDAY))).toBe(labRevision(MONDAY));
    expect(edited('lab.yaml', /^hints:\n( .*\n|\n)*/m, '')).toBe(labRevision(MONDAY));
    expect(edited('solution.sh', /$/, 'node1# true\n')).toBe(labRevision(MONDAY));
    expect(edited('before.sh', /^/, '# A comment.\n')).toBe(labRevision(MONDAY));
  });

  test('changes with a check, a weight or the start', () => {
    const revisions = [
      labRevision(MONDAY),
      edited('lab.yaml', /(holds:.*)node1/, '$1node2'),
      edited('lab.yaml', /weight: \d+/, 'weight: 9'),
      edited('before.sh', /$/, 'node1# true\n'),
    ];
    expect(new Set(revisions).size).toBe(4);
  });
});

test('a lab of 0.1.0 can still be solved, and the proof names the demands that it misses', async () => {
  const { findings } = await checkLab(readLabFiles(pathOf('score')), {
    id: 'score',
    find: (id) => course.lab(id),
    only: ['solution', 'exam', 'tools'],
  });

  expect(findings[0]).toMatchObject({ demand: 'solution.sh meets every goal', holds: true });
  expect(findings.filter(({ holds }) => !holds).map(({ kind }) => kind)).toEqual(['tools']);
});
