import MarkdownIt from 'markdown-it';
import { toolSetOf } from '../../../src/kernel/tool-set';
import type { Lab } from '../../../src/lab/format/model';
import { grade } from '../../../src/lab/grading/goals';
import { latchGoals, settle } from '../../../src/lab/grading/settle';
import { expanded, type PlainBlock, parseSections } from '../../../src/pages/shared/markdown/blocks';
import { respell } from '../../../src/programs/cluster/pcs/profile/respell';
import type { GuideReader, Response } from './guide-reader';

const QUOTE = /<code class="language-(output|error)">([^<]*)/g;
const { escapeRE, unescapeAll } = new MarkdownIt().utils;

const squeezed = (text: string) => text.replace(/[ \t]+/g, ' ');

/** A quoted line is part of a printed one, and `…` stands for what it leaves out. */
const patternOf = (line: string) =>
  new RegExp(
    squeezed(line)
      .split('…')
      .map((part) => escapeRE(part.trim()))
      .join('.*'),
  );

/** Compares what a command did with the quotes in the prose that follows it. */
function contradictions({ output, hasFailed }: Response, prose: PlainBlock | undefined): string[] {
  const quotes = prose?.kind === 'html' ? [...prose.html.matchAll(QUOTE)] : [];
  const problems = quotes
    .flatMap(([, , lines = '']) => unescapeAll(lines).trim().split('\n'))
    .filter((line) => !patternOf(line).test(squeezed(output)))
    .map((line) => `doesn't print "${line}"`);

  if (hasFailed && !quotes.some(([, kind]) => kind === 'error')) problems.push('fails');
  const isQuoted = (line: string) => quotes.some(([, , lines = '']) => unescapeAll(lines).includes(line.trim()));
  if (output.split('\n').some((line) => line.includes('not simulated') && !isQuoted(line)))
    problems.push('is not simulated');
  return problems;
}

async function openGoals(lab: Lab, reader: GuideReader, ids: readonly string[]): Promise<string[]> {
  if (ids.length === 0) return [];
  const verdicts = await grade(lab, await settle(lab, reader.sandbox.closed()));
  return verdicts.filter(({ goal, verdict }) => ids.includes(goal) && verdict !== 'met').map(({ goal }) => goal);
}

/** Types all commands of a guided text, the hidden ones too, and returns where the text and the machines disagree. */
export async function followGuide(lab: Lab, text: string, reader: GuideReader): Promise<string[]> {
  const problems: string[] = [];
  for (const section of parseSections(text)) {
    const blocks = section.blocks.flatMap(expanded);
    for (const [at, block] of blocks.entries()) {
      for (const { machine, text: written } of block.kind === 'command' ? block.commands : []) {
        const response = await reader.type({ machine, text: await respell(written, toolSetOf(reader.sandbox.world)) });
        await latchGoals(lab, reader.sandbox);
        for (const problem of contradictions(response, blocks[at + 1]))
          problems.push(`${machine}# ${written}: ${problem}\n${response.output}`);
      }
    }

    // Questions are answered in the page, and not by the text's commands.
    const typed = section.goals.filter((id) => !lab.goals.some((goal) => goal.id === id && goal.question));
    for (const id of await openGoals(lab, reader, typed)) problems.push(`${id} is open after its step`);
  }
  return problems;
}
