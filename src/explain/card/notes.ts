/** What a card says below the student's lines. Korean particles follow a fixed noun, never a name. */
import type { Translated } from '../../text/translated';

const note = (en: string, ko: string): Translated => ({ ko, en });

export const NOTES = {
  tryValue: (word: string) => note(`Try \`${word}\`.`, `\`${word}\` 값을 써 보십시오.`),
  tryAdding: (word: string) => note(`Try adding \`${word}\`.`, `\`${word}\` 부분을 더해 보십시오.`),
  tryWithout: (word: string) => note(`Try it without \`${word}\`.`, `\`${word}\` 부분을 빼 보십시오.`),
  forSecond: ({ en, ko }: Translated) => note(`Second line: ${en}`, `둘째 줄: ${ko}`),
  otherValue: note('It needs another value.', '다른 값이 필요합니다.'),
  change: note('This line has to change.', '이 줄을 고쳐야 합니다.'),
  afterRepair: ({ en, ko }: Translated) => note(`After the repair, ${en}.`, `고치고 나면 ${ko}.`),
  /** `name` is a command's verb, or the file that it edits. */
  step: (name: string, on: string) =>
    note(
      `The repair ${name.startsWith('/') ? 'edits' : 'uses'} \`${name}\`${on && ` on ${on}`}.`,
      `${on && `${on}에서 `}\`${name}\` ${name.startsWith('/') ? '파일을 편집해' : '명령으로'} 고칠 수 있습니다.`,
    ),
  stepsRemain: note('Later steps remain too.', '그 뒤의 단계도 남아 있습니다.'),
  given: note('It was so before you began.', '작업을 시작하기 전부터 그랬습니다.'),

  failed: (error: string) => note(`It failed: “${error}”`, `이 명령은 실패했습니다: “${error}”`),
  worksNow: note('It would work now.', '지금 다시 실행하면 성공합니다.'),
  notEnough: note("This line isn't enough.", '이 줄만으로는 부족합니다.'),
  harmful: note('The check passes without this step.', '이 단계가 없으면 검사를 통과합니다.'),
  heldUntil: note('The check passed until this step.', '이 단계 전까지는 검사를 통과했습니다.'),
  disagree: note('These values must be the same.', '이 값들은 서로 같아야 합니다.'),
  stillInEffect: note('You corrected this, but its effect remains.', '나중에 고쳤지만 그 영향이 남아 있습니다.'),
  overwritten: note('It undid your earlier setting.', '앞서 한 설정을 이 줄이 바꾸었습니다.'),
  replaced: note('The first line overwrote what the second had set.', '둘째 줄로 한 설정을 첫째 줄이 덮어썼습니다.'),
  leftover: note('What the first line made is still there.', '첫째 줄로 만든 것이 그대로 남아 있습니다.'),
  demanded: note('Your line chose this port.', '입력한 줄에서 이 포트를 지정했습니다.'),
  otherPort: note('The second line opens another port.', '둘째 줄은 다른 포트를 허용합니다.'),
  unused: (name: string) =>
    note(`No later command uses \`${name}\`.`, `그 뒤에 \`${name}\` 항목을 쓴 명령이 없습니다.`),

  temporary: note('It changed only the running system.', '실행 중인 상태만 바꾸었습니다.'),
  pending: note('It was saved, but not applied.', '저장만 하고 적용하지 않았습니다.'),
  discarded: note(
    "It wasn't permanent, so the second line discarded it.",
    '영구 설정이 아니어서 둘째 줄을 실행할 때 사라졌습니다.',
  ),
  onlyInFile: (file: string) =>
    note(
      `It changed only the file \`${file}\`, which wasn't pushed afterwards.`,
      `\`${file}\` 파일만 바꾸었고, 그 뒤에 클러스터에 적용하지 않았습니다.`,
    ),

  early: note('It has to run again now.', '지금 다시 실행해야 합니다.'),
  premature: (name: string) => note(`\`${name}\` came too early.`, `\`${name}\` 단계를 너무 일찍 실행했습니다.`),
  wrongOrder: note('The second line must come first.', '둘째 줄을 먼저 실행해야 합니다.'),
  noWait: note("The work before it hadn't ended yet.", '앞의 작업이 끝나기 전에 진행했습니다.'),
  ineffective: note(
    "It didn't take effect, perhaps because an earlier command was still running.",
    '효과가 없었습니다. 앞의 명령이 끝나기 전에 실행했을 수 있습니다.',
  ),
  fault: note('A fault has yet to be caused or cleared.', '장애를 일으키거나 복구하는 단계가 남아 있습니다.'),

  elsewhere: (on: string) => note(`${on} didn't get this change.`, `${on}에는 이 변경이 없습니다.`),
  misplaced: (name: string, on: string, wantedOn: string) =>
    note(
      `\`${name}\` ran on ${on}, but belongs on ${wantedOn}.`,
      `\`${name}\` 단계는 ${wantedOn}에서 해야 하는데 ${on}에서 했습니다.`,
    ),
  unnoticed: (on: string) => note(`This isn't known on ${on} yet.`, `${on}에서는 아직 이 변경을 인식하지 못했습니다.`),
  hidden: (on: string, holder: string) =>
    note(
      `It wrote to the local disk of ${on}, not to the volume${holder && ` mounted on ${holder}`}.`,
      `${holder && `${holder}에 마운트된 `}볼륨이 아니라 ${on}의 로컬 디스크에 썼습니다.`,
    ),

  unread: (path: string) => note(`The file belongs at \`${path}\`.`, `이 파일은 \`${path}\` 경로에 있어야 합니다.`),
  idle: (on: string) => note(`Your line doesn't take effect on ${on}.`, `입력한 줄이 ${on}에 적용되지 않습니다.`),
  isComment: note('Your line is a comment.', '입력한 줄은 주석입니다.'),
  inSection: (name: string) =>
    note(`Your line is in the section \`${name}\`.`, `입력한 줄은 \`${name}\` 섹션에 있습니다.`),
  hasLine: (machine: string, path: string, line: string) =>
    note(`${machine}: ${path} has the line \`${line}\`.`, `${machine}: ${path} 파일에 \`${line}\` 줄이 있습니다.`),
  lacksLine: (machine: string, path: string) =>
    note(`${machine}: ${path} lacks a line that is needed.`, `${machine}: ${path} 파일에 필요한 줄이 없습니다.`),
} as const;
