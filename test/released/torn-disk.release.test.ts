// Up to 1.2.0, torn-disk began with a disk that didn't mount, and a repair brought the overwritten order back.
import { test } from 'vitest';
import { handIn } from '../../src/engine/class/hand-in';
import { stageOf } from '../../src/engine/replay/stage-of';
import { temporaryFile } from '../cases/quorate';
import { expectGrades, SLOW } from './grading';
import { textOf } from './stored';
import { Visit } from './visit';

const FOLDER = 'test/released/1.2.0';

test('work in the old lab can be finished, and is left open with its points', SLOW, async () => {
  const visit = await Visit.open(JSON.parse(textOf(FOLDER, 'torn-disk.storage.json.br')));
  await visit.expectOutputs([
    { node: 'node1', cmd: 'mount /dev/sdb /mnt', matches: 'Structure needs cleaning' },
    { node: 'node1', cmd: 'xfs_repair -L /dev/sdb', matches: 'disconnected inode 131' },
    { node: 'node1', cmd: 'mount /dev/sdb /mnt; mv /mnt/lost+found/131 /mnt/1002.txt; umount /mnt', matches: '^$' },
    { node: 'node1', cmd: 'pcs property set stonith-enabled=true; pcs resource cleanup orders; sleep 20' },
    { node: 'node1', cmd: 'lab answer gone none' },
  ]);
  await visit.expectVerdicts({ found: 'met', gone: 'met', fencing: 'met', service: 'met' });

  const { engine } = visit;
  const { file } = await handIn(engine, stageOf(engine, engine.options.factory), 'Student T', true);
  await expectGrades('torn-disk', [
    { file: temporaryFile('result.json', file), name: 'Student T', standing: 'unverified', note: 'It claims 6 / 6.' },
  ]);
});
