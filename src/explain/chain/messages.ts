import type { Translated } from '../../text/translated';
import { inside } from '../quotation';
import type { Origin } from './origin';

interface Parts {
  readonly line: Translated;
  readonly other: Translated;
  /** The machine on which the line ran, and those on which its effect is wanted. */
  readonly on: string;
  readonly wantedOn: string;
  readonly thing: string;
}

const misplaced = (line: Translated, on: string, wantedOn: string): Translated => ({
  ko: `${line.ko}은 ${wantedOn}에서 실행해야 하는데 ${on}에서 실행했습니다.`,
  en: `${line.en} ran on ${on}, but belongs on ${wantedOn}.`,
});

/** Each follows a sentence that states the fact. */
export const ORIGINS: Readonly<
  Record<Exclude<Origin['kind'], 'failed' | 'instead' | 'elsewhere'>, (parts: Parts) => Translated>
> = {
  set: ({ line }) => ({
    ko: `${line.ko}의 결과입니다.`,
    en: `This comes from ${inside(line)}.`,
  }),
  omitted: ({ line }) => ({ ko: `${line.ko}은 이 설정을 그대로 두었습니다.`, en: `${line.en} left it that way.` }),
  default: ({ line }) => ({
    ko: `${line.ko}으로 파일이 생겼을 때 그대로이며, 그 뒤에 이를 바꾼 명령이 없습니다.`,
    en: `It has been so since ${inside(line)}, and no later command changed it.`,
  }),
  temporary: ({ line }) => ({
    ko: `${line.ko}은 실행 중인 상태만 바꾸었고, 그 뒤에 영구 설정으로 만든 명령이 없습니다.`,
    en: `${line.en} changed only the running system, and no later command made that permanent.`,
  }),
  pending: ({ line }) => ({
    ko: `${line.ko}은 저장된 설정만 바꾸었고, 그 뒤에 이를 적용한 명령이 없습니다.`,
    en: `${line.en} changed only the saved configuration, and no later command applied it.`,
  }),
  discarded: ({ line, other }) => ({
    ko: `${line.ko}은 실행 중인 상태만 바꾸었습니다. 영구 설정이 아니어서 ${other.ko}으로 사라졌습니다.`,
    en: `${line.en} changed only the running system. It wasn't permanent, so ${inside(other)} discarded it.`,
  }),
  overwritten: ({ line, other }) => ({
    ko: `${other.ko}으로 맞게 설정했지만, 그 뒤의 ${line.ko}이 다시 바꾸었습니다.`,
    en: `${other.en} had it right, but ${inside(line)} changed it afterwards.`,
  }),
  leftover: ({ line }) => ({
    ko: `먼저 입력한 ${line.ko}이 만든 것이 남아 있습니다. 그 뒤에 입력한 명령은 그것을 대체하지 않았습니다.`,
    en: `What ${inside(line)} made earlier is still there: the later command didn't replace that.`,
  }),
  hidden: ({ line, on }) => ({
    ko: `${line.ko}은 이것을 ${on}의 로컬 디스크에 썼습니다. 그 뒤에 마운트한 파일 시스템에는 그 내용이 없고, 마운트된 동안에는 가려집니다.`,
    en: `${line.en} wrote it to the local disk of ${on}. A file system that is mounted there afterwards doesn't have it, and hides it.`,
  }),
  unread: ({ thing }) => ({
    ko: `그 내용은 \`${thing}\` 파일에 있지만, 파일의 이름이나 위치가 맞지 않습니다.`,
    en: `Your file \`${thing}\` has the content, but its name or its folder is wrong.`,
  }),
  replaced: ({ line, other, on }) => ({
    ko: `${other.ko}으로 맞게 설정했지만, 그 뒤에 ${on}에서 실행한 ${line.ko}이 그 내용을 덮어썼습니다.`,
    en: `${other.en} had it right, but ${inside(line)} then overwrote it from ${on}.`,
  }),
  ineffective: ({ line }) => ({
    ko: `${line.ko}은 효과를 내지 못했습니다. 앞의 명령이 끝나기 전에 실행했을 수 있습니다.`,
    en: `${line.en} didn't take effect. It may have run before an earlier command had ended.`,
  }),
  demanded: ({ line }) => ({
    ko: `${line.ko}으로 이 포트를 쓰도록 설정했습니다.`,
    en: `${line.en} chose this port.`,
  }),
  unused: ({ line, thing }) => ({
    ko: `${line.ko}으로 \`${thing}\` 항목을 만들었지만, 그 뒤에 이를 사용한 명령이 없습니다.`,
    en: `${line.en} made \`${thing}\`, but no later command uses it.`,
  }),
  early: ({ line }) => ({
    ko: `${line.ko}은 앞서 실행했지만 지금 다시 실행해야 합니다.`,
    en: `${line.en} ran earlier, and has to run again now.`,
  }),
  unnoticed: ({ line, on, wantedOn }) => ({
    ko: `${on}에서 ${line.ko}으로 공유 디스크를 바꾸었지만 ${wantedOn}에서는 아직 인식하지 못했습니다.`,
    en: `${line.en} changed the shared disk from ${on}, but that isn't known on ${wantedOn} yet.`,
  }),
  idle: ({ line }) => ({ ko: `${line.ko}으로는 이것이 바뀌지 않았습니다.`, en: `${line.en} didn't change this.` }),
  misplaced: ({ line, on, wantedOn }) => misplaced(line, on, wantedOn),
};

export const CHAIN = {
  both: (one: Translated, other: Translated): Translated => ({
    ko: `${one.ko}과 ${other.ko}`,
    en: `${one.en} and ${inside(other)}`,
  }),
  misplaced,
  swapped: { ko: '이 값은 다음 값과 서로 바뀌어 있습니다.', en: 'The value is swapped with another one.' },
  bothSwapped: { ko: '값이 서로 바뀌어 있습니다.', en: 'The values are swapped.' },
  alreadyOn: (machine: string): Translated => ({
    ko: `${machine}에는 이미 그 값이 설정되어 있습니다.`,
    en: `${machine} has that value already.`,
  }),
  otherPort: (line: Translated): Translated => ({
    ko: `${line.ko}은 다른 포트를 허용합니다.`,
    en: `${line.en} opens another port.`,
  }),
  hasValue: (line: Translated, value: string): Translated => ({
    ko: `\`${value}\` 값은 ${line.ko}에 있습니다.`,
    en: `\`${value}\` is in ${inside(line)}.`,
  }),
  worksChanged: (word: string): Translated => ({
    ko: `복사본에서 \`${word}\` 부분을 고치자 성공했습니다.`,
    en: `In a copy, it worked once \`${word}\` was corrected.`,
  }),
  worksCompleted: (word: string): Translated => ({
    ko: `복사본에서 빠진 \`${word}\` 부분을 더하자 성공했습니다.`,
    en: `In a copy, it worked once \`${word}\` was added.`,
  }),
  worksNow: {
    ko: '그 원인은 이제 없어졌지만 명령을 다시 실행하지 않았습니다.',
    en: "What stopped it is gone by now, but it wasn't run again.",
  },
  second: { ko: '원인이 하나 더 있습니다.', en: 'There is a second cause.' },
  hasLine: (machine: string, path: string, line: string): Translated => ({
    ko: `${machine}: ${path} 파일에 \`${line}\` 줄이 있습니다.`,
    en: `${machine}: ${path} has the line \`${line}\`.`,
  }),
  isComment: (line: string): Translated => ({
    ko: `\`${line}\` 줄은 #으로 시작하는 주석이어서 읽히지 않습니다.`,
    en: `\`${line}\` is a comment, so it isn't read.`,
  }),
  wrote: (line: string, section?: string): Translated => ({
    ko: `이 편집은 ${section ? `\`${section}\` 섹션에 ` : ''}\`${line}\` 줄을 넣었습니다.`,
    en: `It added the line \`${line}\`${section ? ` to the section \`${section}\`` : ''}.`,
  }),
  disagree: {
    ko: '머신마다 값이 다릅니다. 검사를 통과한 복사본에서는 값이 서로 같습니다.',
    en: 'The machines disagree on this. In a copy where the check passed, they had the same value.',
  },
  lacksLine: (machine: string, path: string): Translated => ({
    ko: `${machine}: ${path} 파일에 필요한 줄이 없습니다.`,
    en: `${machine}: ${path} lacks a line that is needed.`,
  }),
} as const;
