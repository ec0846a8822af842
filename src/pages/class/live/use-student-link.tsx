import { useState } from 'react';
import { useMessages } from '../../messages';
import { monitorMessages } from './messages';

const isLoopback = (link: string) => /^(localhost$|127\.|\[::1\])/.test(new URL(link).hostname);

/** The students' link, and the control that chooses among the server's addresses. */
export function useStudentLink(links: readonly string[]) {
  const words = useMessages(monitorMessages);
  // Behind a proxy, only this page knows the address that works.
  const offered = isLoopback(location.href)
    ? links
    : links.slice(0, 1).map((link) => new URL(`./${new URL(link).hash}`, location.href).href);
  const [chosen, choose] = useState(0);
  const link = offered[chosen] ?? offered[0] ?? '';

  const addressChoice = (
    <>
      {offered.length > 1 && (
        <select aria-label={words.address} value={chosen} onChange={({ target }) => choose(Number(target.value))}>
          {offered.map((each, at) => (
            <option key={each} value={at}>
              {new URL(each).host}
            </option>
          ))}
        </select>
      )}
      {isLoopback(link) && <p className="is-warn">{words.loopback}</p>}
    </>
  );
  return { link, addressChoice };
}
