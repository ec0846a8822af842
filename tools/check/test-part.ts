// Vitest shards by file. With QUORATE_TEST_PART=2/8, this set-up file runs only the second of every eight tests of a long table.
import { beforeEach } from 'vitest';
import { OTHER_PART } from './vitest-reporter';

const [index = 1, count = 1] = process.env.QUORATE_TEST_PART?.split('/').map(Number) ?? [];
let position = 0;

beforeEach(({ skip }) => skip(position++ % count !== index - 1, OTHER_PART));
