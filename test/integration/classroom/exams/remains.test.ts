import { expect, test } from 'vitest';
import { sendStoredInput } from '../../../../src/classroom/sittings/outbox';
import { deleteStoredRemains } from '../../../../src/classroom/sittings/remains';
import { examClass } from './served-exam';

/** The page is closed after the server has acknowledged two entries, and before a third is sent. */
async function closedPage() {
  const { enrol, type } = await examClass();
  const student = enrol('Student A');
  const computer = student.computer();
  const { sender } = await student.sit(1, computer);

  await type(sender, 'one');
  await type(sender, 'two');
  await sender.add(['three']);

  return {
    student,
    storage: computer.storage,
    deleteRemains: () => deleteStoredRemains(computer.storage, sender.sitting.id),
  };
}

test('only unsent input outlasts a sitting’s remains, and it still reaches the server', async () => {
  const { student, storage, deleteRemains } = await closedPage();
  await deleteRemains();
  expect(await storage.all()).toMatchObject([{ entries: ['three'] }]);

  await sendStoredInput(student.server, student.id, storage);
  expect((await student.sit()).work.entries).toEqual(['one', 'two', 'three']);
});

test('input that a later page has sent goes with the remains', async () => {
  const { student, storage, deleteRemains } = await closedPage();
  await sendStoredInput(student.server, student.id, storage);
  await deleteRemains();

  expect(await storage.all()).toEqual([]);
});
