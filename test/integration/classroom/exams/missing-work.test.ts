import { expect, test } from 'vitest';
import { sendAndFindMissing } from '../../../../src/classroom/sittings/missing-work';
import { examClass } from './served-exam';

async function studentAtComputer() {
  const { enrol, type, network } = await examClass();
  const student = enrol('Student A');
  const computer = student.computer();

  return {
    network,
    type,
    sit: async () => (await student.sit(1, computer)).sender,
    missing: async () =>
      (await sendAndFindMissing(student.server, student.id, computer.storage)).map(({ entries }) => entries),
  };
}

test('input that a closed page has left is sent, and so is not missing', async () => {
  const { sit, type, missing } = await studentAtComputer();
  const sender = await sit();
  await type(sender, 'one');
  await sender.add(['two']);

  expect(await missing()).toEqual([]);
});

test('a sitting that an older class file lacks is missing, with all its work, until that is restored', async () => {
  const { network, sit, type, missing } = await studentAtComputer();
  const putBackEarlier = network.copySittings();
  const sender = await sit();
  await type(sender, 'one');
  const putBackLater = network.copySittings();

  putBackEarlier();
  await type(sender, 'two');
  expect([sender.problem, sender.work.entries]).toEqual(['missing', ['one', 'two']]);
  expect(await missing()).toEqual([['one', 'two']]);

  putBackLater();
  expect(await missing()).toEqual([]);
});

test('work is missing if the older class file has the sitting, but not its later page', async () => {
  const { network, sit, type, missing } = await studentAtComputer();
  await type(await sit(), 'one');
  const putBack = network.copySittings();
  await type(await sit(), 'two');

  putBack();
  expect(await missing()).toEqual([['one', 'two']]);
});
