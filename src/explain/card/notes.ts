/** What a card says below the student's lines. Korean particles follow a fixed noun, never a name. */
import type { Translated } from '../../text/translated';

export const NOTES = {
  furtherCause: (number: number) => ({
    ko: `같은 실패의 ${number}번째 원인입니다.`,
    en: `This is cause ${number} of the same failure.`,
  }),
  afterRepair: ({ en, ko }: Translated) => ({ ko: `앞의 원인을 고친 뒤: ${ko}`, en: `After the repair above: ${en}` }),
  inTest: ({ en, ko }: Translated) => ({ ko: `테스트 중에 확인한 상태입니다. ${ko}`, en: `During the test: ${en}` }),
  tryValue: (word: string) => ({ ko: `\`${word}\` 값을 써 보십시오.`, en: `Try \`${word}\`.` }),
  tryAdding: (word: string) => ({ ko: `\`${word}\` 부분을 추가해 보십시오.`, en: `Try adding \`${word}\`.` }),
  tryWithout: (word: string) => ({ ko: `\`${word}\` 부분을 빼 보십시오.`, en: `Try it without \`${word}\`.` }),
  moveSetting: (from: string, to: string) => ({
    ko: `이 설정을 \`${from}\` 리소스에서 지우고 \`${to}\` 리소스에 지정하십시오.`,
    en: `Remove this setting from \`${from}\`, and give it to \`${to}\`.`,
  }),
  forSecond: ({ en, ko }: Translated) => ({
    ko: `둘째 줄도 고쳐야 합니다. ${ko}`,
    en: `The second line needs a change too. ${en}`,
  }),
  forSame: ({ en, ko }: Translated) => ({
    ko: `같은 줄에 고칠 곳이 더 있습니다. ${ko}`,
    en: `The same line needs one more change. ${en}`,
  }),
  wrongScope: (given: Translated, right: Translated) => ({
    ko: `${given.ko} 자리에 지정한 값을 ${right.ko} 자리로 옮겨 보십시오.`,
    en: `You set this as ${given.en}. Set it as ${right.en}.`,
  }),
  given: { ko: '작업을 시작하기 전부터 그랬습니다.', en: 'It was like this before you began.' },

  failed: (error: string) => ({ ko: `이 명령은 실패했습니다: “${error}”`, en: `This command failed: “${error}”` }),
  worksNow: { ko: '지금 다시 실행하면 성공합니다.', en: 'It would work if you ran it again now.' },
  onlyDefault: { ko: '이 줄은 모든 리소스의 기본값을 정합니다.', en: 'This line sets the default for all resources.' },
  harmful: { ko: '이 단계가 없으면 검사를 통과합니다.', en: 'The check passes without this step.' },
  weakens: { ko: '이 줄이 없으면 이 약점도 없습니다.', en: 'This weakness is gone without this line.' },
  disagree: { ko: '이 값들은 서로 같아야 합니다.', en: 'These values must be the same.' },
  overwritten: { ko: '앞서 한 설정을 이 줄이 바꾸었습니다.', en: 'This line undid your earlier setting.' },
  replaced: {
    ko: '둘째 줄로 한 설정을 첫째 줄이 덮어썼습니다.',
    en: 'The first line overwrote what the second had set.',
  },
  leftover: { ko: '첫째 줄로 만든 것이 그대로 남아 있습니다.', en: 'What the first line made is still there.' },

  temporary: {
    ko: '지금은 적용되었지만, 이 줄만으로는 재부팅한 뒤에 유지되지 않습니다.',
    en: "This line took effect, but isn't enough after a reboot.",
  },
  pending: { ko: '저장만 하고 적용하지 않았습니다.', en: 'Your change was saved, but not applied.' },
  discarded: {
    ko: '영구 설정이 아니어서 둘째 줄을 실행할 때 사라졌습니다.',
    en: "Your change wasn't permanent, so the second line discarded it.",
  },
  onlyInFile: (file: string) => ({
    ko: `\`${file}\` 파일만 바꾸었고, 그 뒤에 클러스터에 적용하지 않았습니다.`,
    en: `This line changed only the file \`${file}\`, which wasn't pushed afterwards.`,
  }),

  premature: (name: string) => ({
    ko: `\`${name}\` 단계를 너무 일찍 실행했습니다.`,
    en: `\`${name}\` came too early.`,
  }),
  wrongOrder: { ko: '둘째 줄을 먼저 실행해야 합니다.', en: 'The second line must come first.' },
  noWait: { ko: '이 줄 앞에서 기다리면 검사를 통과합니다.', en: 'The check passes if you wait before this line.' },
  ineffective: {
    ko: '이 줄은 효과가 없었지만, 명령을 하나씩 실행하면 적용됩니다.',
    en: "This line didn't take effect, but it does when your commands run one at a time.",
  },
  fault: { ko: '장애를 일으키거나 복구하는 단계가 남아 있습니다.', en: 'You still have to cause or clear a fault.' },

  elsewhere: (on: string) => ({ ko: `${on}에는 이 변경이 없습니다.`, en: `${on} didn't get this change.` }),
  misplaced: (name: string, on: string, wantedOn: string) => ({
    ko: `\`${name}\` 단계는 ${wantedOn}에서 해야 하는데 ${on}에서 했습니다.`,
    en: `\`${name}\` ran on ${on}, but belongs on ${wantedOn}.`,
  }),
  hidden: (on: string, holder: string) => ({
    ko: `${holder && `${holder}에 마운트된 `}볼륨이 아니라 ${on}의 로컬 디스크에 썼습니다.`,
    en: `This line wrote to the local disk of ${on}, not to the volume${holder && ` mounted on ${holder}`}.`,
  }),

  lost: (orders: string) => ({
    ko: `이 줄 때문에 다음 주문이 서비스의 모든 사본에서 사라졌습니다: ${orders}.`,
    en: `Because of this line, these orders are gone from all of the service's copies: ${orders}.`,
  }),
  discardsCopy: (on: string) => ({
    ko: `이 줄은 ${on}의 사본을 버립니다.`,
    en: `This line discards the copy on ${on}.`,
  }),
  admitsAll: (port: string) => ({
    ko: `이 줄은 ${port} 포트를 모든 출발지에 엽니다.`,
    en: `This line opens port ${port} to every source.`,
  }),

  writtenTo: (path: string) => ({ ko: `이 줄은 \`${path}\` 경로에 썼습니다.`, en: `This line wrote \`${path}\`.` }),
  wrongEnding: (ending: string) => ({
    ko: `파일 이름의 끝이 \`${ending}\` 확장자여야 합니다.`,
    en: `The file's name must end in \`${ending}\`.`,
  }),
  idle: (on: string) => ({
    ko: `입력한 줄이 ${on}에 적용되지 않습니다.`,
    en: `Your line doesn't take effect on ${on}.`,
  }),
  isComment: { ko: '입력한 줄은 주석입니다.', en: 'Your line is a comment.' },
  inSection: (name: string) => ({
    ko: `입력한 줄은 \`${name}\` 섹션에 있습니다.`,
    en: `Your line is in the section \`${name}\`.`,
  }),
  wrongFile: (path: string) => ({ ko: `${path} 파일을 고쳐야 합니다.`, en: `The file ${path} needs a change.` }),
  hasLine: (machine: string, path: string, line: string) => ({
    ko: `${machine}의 ${path} 파일에 \`${line}\` 줄이 있습니다.`,
    en: `On ${machine}, ${path} has the line \`${line}\`.`,
  }),
  lacksLine: (machine: string, path: string) => ({
    ko: `${machine}의 ${path} 파일에 필요한 줄이 없습니다.`,
    en: `On ${machine}, ${path} lacks a line that is needed.`,
  }),
} as const;
