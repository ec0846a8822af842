import { say } from '../../text/mistake';

/** In a question, `words` state the guess, and `other` the alternative. */
export const EXPLICIT = {
  unstated: () =>
    say({
      ko: ['어디에서 무엇을 하는 단계인지 적혀 있지 않습니다.', '"sh web1"이나 "text show"처럼 적습니다.'],
      en: ["this doesn't say what is done with it, or where", 'give it words such as "sh web1" or "text show"'],
    }),
  unknownWord: (word: string, known: string) =>
    say({
      ko: [`알 수 없거나 앞의 단어와 겹치는 단어입니다: ${word}`, `머신은 쉼표로 잇습니다. 그 밖의 단어: ${known}`],
      en: [
        `"${word}" is unknown, or contradicts an earlier word`,
        `join machines with commas; the other words are: ${known}`,
      ],
    }),
  shown: (text: string, words: string, other: string) =>
    say({
      ko: [`보여 주기만 하고 실행하지 않습니까? ${text}`, `맞으면 "${words}", 실행하려면 "${other}"`],
      en: [`is this only shown, and not run? ${text}`, `if so, write "${words}"; to run it, "${other}"`],
    }),
  played: (text: string, words: string, other: string) =>
    say({
      ko: [`학생이 이대로 실행합니까? ${text}`, `맞으면 "${words}", 보여 주기만 하려면 "${other}"`],
      en: [`do students run just this? ${text}`, `if so, write "${words}"; to only show it, "${other}"`],
    }),
  sentence: (text: string, words: string, other: string) =>
    say({
      ko: [
        `이 문장에 필요한 단계가 있습니까? ${text}`,
        `표시를 "${words}" 형태로 고치고, 단계가 필요하면 "${other}" 블록을 추가합니다.`,
      ],
      en: [
        `does this sentence need a step? ${text}`,
        `write "${words}" and, if it does, add a block "${other}" after it`,
      ],
    }),
  machine: (text: string, words: string, machines: string) =>
    say({
      ko: [`${machines}에서 실행합니까? ${text}`, `맞으면 "${words}", 아니면 머신 이름도 고칩니다.`],
      en: [`does this run on ${machines}? ${text}`, `if so, write "${words}"; if not, change its machines too`],
    }),
  write: (path: string, words: string, modes: string) =>
    say({
      ko: [
        `${path} 파일이 이미 있습니다. 어떻게 씁니까?`,
        `맞으면 "${words}", 아니면 다음 중 하나로 바꿉니다: ${modes}`,
      ],
      en: [`${path} exists already; how is it written?`, `write "${words}", or the same with one of: ${modes}`],
    }),
  unconfirmed: (lines: string) =>
    say({
      ko: [
        `가져오기는 단계와 정리 작업, 잘못된 예를 확실히 구별하지 못하며, 다음 줄을 풀이로 보고 실행합니다: ${lines}`,
        '정리 작업, 다른 방법, 잘못된 예에는 "show"를 적습니다.',
      ],
      en: [
        `the import can't tell steps from cleanups or bad examples, and takes these lines for the solution: ${lines}`,
        'add "show" to a cleanup, an alternative or a bad example',
      ],
    }),
  stepless: (lines: string) =>
    say({
      ko: [
        `다음 줄의 문단은 작업을 지시하는지 알 수 없어 아무것도 실행하지 않습니다: ${lines}`,
        '작업을 지시하는 문단 뒤에는 "hidden" 블록을 추가합니다.',
      ],
      en: [
        `nothing is run for the paragraphs at these lines, and the import can't tell whether they ask for work: ${lines}`,
        'if one asks for work, add a "hidden" block after it',
      ],
    }),
  stale: () =>
    say({
      ko: ['실습을 만든 뒤에 이 파일이 바뀌었습니다.', 'quorate lab import 폴더/exercise.md --output 폴더'],
      en: [
        'this file has changed since the lab was built from it',
        'run: quorate lab import FOLDER/exercise.md --output FOLDER',
      ],
    }),
};
