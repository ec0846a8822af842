/** The messages for hints that are missing, never seen or of no help. */
import { say } from '../../text/mistake';
import type { Translated } from '../../text/translated';

export const HINTS = {
  none: (goal: string) =>
    say({
      ko: [
        `${goal} 목표에 힌트가 없습니다.`,
        `hints에 goal: ${goal} 항목을 추가합니다. 힌트가 전혀 없는 평가라면 unaided: true를 씁니다.`,
      ],
      en: [`goal ${goal} has no hint`, `add one to hints, with goal: ${goal}; a test without any says unaided: true`],
    }),
  noneForTrial: (trial: string) =>
    say({
      ko: [`${trial} 시험에 힌트가 없습니다.`, `hints에 goal: ${trial} 항목을 추가합니다.`],
      en: [`trial ${trial} has no hint`, `add one to hints, with goal: ${trial}`],
    }),
  noneFitsTrial: (trial: string, detail: Translated) =>
    say({
      ko: [
        `맞는 힌트가 없습니다. ${trial}: ${detail.ko}`,
        '빠진 것을 when으로 적은 힌트를 추가하거나, 조회만 하는 힌트를 마지막에 추가합니다.',
      ],
      en: [
        `no hint for ${trial}: ${detail.en}`,
        'add a hint whose "when" says what is lacking, or a last one whose command only looks',
      ],
    }),
  noStep: (trial: string) =>
    say({
      ko: [
        `${trial} 시험의 이 힌트는 상태에 맞지만 명령이 제공되지 않습니다.`,
        '명령은 성공해야 하고, 이룬 목표를 유지해야 하며, 힌트의 when을 거짓으로 만들어야 합니다.',
      ],
      en: [
        `this hint of ${trial} fits, but its command is not given`,
        'it must succeed, keep the met goals met, and make its own "when" false',
      ],
    }),
  stillFails: (trial: string, detail: Translated) =>
    say({
      ko: [`힌트를 따라도 ${trial} 시험에 실패합니다: ${detail.ko}`, '아직 빠진 것에 대한 힌트를 추가합니다.'],
      en: [`${trial} still fails after its hints: ${detail.en}`, 'add a hint for what is still lacking'],
    }),
  harmful: (trial: string, other: string, detail: Translated) =>
    say({
      ko: [
        `${trial} 시험의 힌트를 따르면 통과하던 ${other} 시험에 실패합니다: ${detail.ko}`,
        '힌트의 명령을 고칩니다.',
      ],
      en: [`after the hints of ${trial}, ${other} no longer passes: ${detail.en}`, "fix the hint's command"],
    }),
  shadowed: (goal: string) =>
    say({
      ko: [
        `${goal} 목표의 이 힌트는 앞의 힌트에 가려 보이지 않습니다.`,
        '앞의 힌트에 다른 when을 주거나 순서를 바꿉니다.',
      ],
      en: [
        `this hint of goal ${goal} is never seen: one before it always fits first`,
        'give the earlier one a "when" of its own, or change their order',
      ],
    }),
  hidden: (goal: string) =>
    say({
      ko: [`숨긴 목표(${goal})의 힌트는 보이지 않습니다.`, '힌트나 hidden을 지웁니다.'],
      en: [`a hint of the hidden goal ${goal} is never seen`, 'take out the hint, or hidden'],
    }),
  noneFits: (goal: string, reason: Translated) =>
    say({
      ko: [`맞는 힌트가 없습니다. ${goal}: ${reason.ko}`, 'when이 없는 힌트를 마지막에 추가합니다.'],
      en: [`no hint for ${goal}: ${reason.en}`, 'add a last hint without "when"'],
    }),
  breaksGuard: (command: string, goal: string, reason: Translated) =>
    say({
      ko: [
        `${command} 명령까지 힌트를 따르면 지켜야 할 조건이 깨집니다. ${goal}: ${reason.ko}`,
        'replace로 그 힌트의 값을 바꾸거나, 이 단계에 맞는 힌트를 추가합니다.',
      ],
      en: [
        `the hints up to ${command} break the guard ${goal}: ${reason.en}`,
        "change that hint's values with replace, or give the step a hint of its own",
      ],
    }),
  useless: (command: string, goal: string, reason: Translated) =>
    say({
      ko: [
        `${command} 명령으로 해결되지 않습니다. ${goal}: ${reason.ko}`,
        '힌트의 명령을 고치거나 이 상태에 맞는 힌트를 앞에 추가합니다.',
      ],
      en: [
        `${command} doesn't help with ${goal}: ${reason.en}`,
        "fix the hint's command, or put a hint for this state before it",
      ],
    }),
};
