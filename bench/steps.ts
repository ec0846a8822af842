/*
 * `node tools/run.mjs bench/steps.ts [--only waits,grading]`: a lab with steps after a week's work. `npm run bench -- steps` builds
 * the site and calls this. The week is typed once, and kept in node_modules/.cache.
 */
import { parseArgs } from 'node:util';
import { runParts } from './parts';
import { measureGrading } from './steps/grading';
import { measureWaits } from './steps/waits';
import { weekFile } from './steps/week';

const { values } = parseArgs({ options: { only: { type: 'string' } } });
const file = await weekFile();

await runParts({ waits: () => measureWaits(file), grading: () => measureGrading(file) }, values.only);
