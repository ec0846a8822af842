import { expect, test } from 'vitest';
import { labCatalogue, readLabFiles } from '../../src/cli/labs';
import { checkLab } from '../../src/lab/prover/check';

const course = labCatalogue();

for (const id of ['kdump-first', 'grow-volume', 'file-server', 'nfs-share'])
  test(`a few promises judge every attempt at ${id}`, { timeout: 900_000 }, async () => {
    const { findings, holds } = await checkLab(readLabFiles(`test/cases/promises/${id}`), {
      id,
      only: ['solution', 'exam', 'near-miss'],
      find: (other) => course.lab(other),
    });
    expect(findings.filter((finding) => !finding.holds)).toEqual([]);
    expect(holds).toBe(true);
  });
