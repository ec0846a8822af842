// Compares the simulator's verdicts with the real validator's, on the lines that mutants.py has written to a file.
import { readFileSync } from 'node:fs';
import { validateCib } from '../../../src/pacemaker/cib/schema';
import { COURSE } from '../../../src/pacemaker/release/course';
import { CURRENT } from '../../../src/pacemaker/release/current';
import { parseXml } from '../../../src/xml/parse';

interface Mutant {
  change: string;
  cib: string;
  errors: string[];
}

const lines = readFileSync(process.argv[2] ?? '', 'utf8')
  .trim()
  .split('\n');
let differences = 0;
for (const line of lines) {
  const { change, cib: text, errors }: Mutant = JSON.parse(line);
  const cib = parseXml(text);
  const release = COURSE.cib.schemas.includes(cib.attributes['validate-with'] ?? '') ? COURSE : CURRENT;
  const [problem] = validateCib(cib, release);
  if ((problem === undefined) === (errors.length === 0)) continue;
  differences++;
  console.log(`${change}\n  real: ${errors[0] ?? 'valid'}\n  simulated: ${problem?.message ?? 'valid'}`);
}
console.log(`${differences} of ${lines.length} verdicts differ`);
process.exitCode = Math.sign(differences);
