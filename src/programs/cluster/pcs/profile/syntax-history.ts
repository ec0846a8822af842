import type { Translated } from '../../../../text/translated';
import type { ForeignSyntax } from './rewrite';

/** Says which releases have a syntax. */
export function syntaxHistory({ syntax, addedIn, removedIn, lastIn }: ForeignSyntax): Translated {
  const code = `\`${syntax}\``;
  if (lastIn !== undefined)
    return {
      ko: `${code} 문법은 ${lastIn}에서 쓰던 것으로, 이후 버전에서 제거되었습니다.`,
      en: `The syntax ${code} is from ${lastIn}, and has since been removed.`,
    };
  if (removedIn !== undefined)
    return {
      ko: `${code} 문법은 ${removedIn}에서 제거되었습니다.`,
      en: `The syntax ${code} was removed in ${removedIn}.`,
    };
  if (addedIn !== undefined)
    return { ko: `${code} 문법은 ${addedIn}부터 쓸 수 있습니다.`, en: `The syntax ${code} was added in ${addedIn}.` };
  return {
    ko: `${code} 문법은 pcs 0.12.0보다 나중 버전에 추가되었습니다.`,
    en: `The syntax ${code} was added after pcs 0.12.0.`,
  };
}

export const relatedCommand = (related: string): Translated => ({
  ko: `비슷한 명령은 \`${related}\`이지만 동작이 같지는 않습니다.`,
  en: `A related command is \`${related}\`, but it doesn’t do the same.`,
});
