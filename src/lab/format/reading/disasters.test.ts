import { expect, test } from 'vitest';
import { tinyLab } from '../../grading/testing';
import { labRevision } from '../revision';

const customers = { order: 'http://10.0.0.1/?item=ORDER', list: 'http://10.0.0.1/' };
const crash = { id: 'crash', keepsOrders: true, under: ['kill'] };
const served = { served: 'web', under: ['kill'] };

const labWith = (fields: object) => tinyLab(undefined, { tolerated: 'all', customers, ...fields });

test.each([
  [{ promises: [crash], customers: undefined }, 'customers'],
  [{ promises: [{ ...crash, under: undefined }] }, 'under'],
  [{ promises: [{ ...crash, under: ['standby'] }] }, 'there is no value standby'],
  [{ promises: [{ ...crash, served: 'web' }] }, "served doesn't go with keepsOrders"],
  [{ promises: [{ ...served, under: ['blackout'] }] }, 'blackout is only for a promise about customers'],
  [{ promises: [{ ...served, chapter: 'resource' }] }, 'chapter is only for'],
  [{ promises: [crash, served], staged: true }, 'staged is only for'],
])('%j is refused', (fields, message) => {
  expect(() => labWith(fields)).toThrow(message);
});

test('stages and chapters decide no grade, and a limit does', () => {
  const revisionOf = (fields: object) => labRevision(labWith(fields).files);
  const plain = revisionOf({ promises: [crash] });

  expect(revisionOf({ promises: [{ ...crash, chapter: 'resource' }], staged: true })).toBe(plain);
  expect(revisionOf({ promises: [{ ...crash, within: 10 }] })).not.toBe(plain);
});
