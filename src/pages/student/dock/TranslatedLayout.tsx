import { type ILayoutApi, type ILayoutProps, Layout } from 'flexlayout-react';
import { memo, useEffect, useRef } from 'react';
import { useMessages, useTranslate } from '../../messages';
import { extraNamed } from './extras';
import { labelOf } from './labels';

/** flexlayout in the page's language. Each render measures the page, so give it props that seldom change. */
export const TranslatedLayout = memo(function TranslatedLayout(props: ILayoutProps) {
  const t = useMessages();
  const translate = useTranslate();
  const translator = (key: string) => {
    const extra = extraNamed(key);
    return extra ? translate(extra.title) : labelOf(key, t);
  };
  const layout = useRef<ILayoutApi>(null);
  // Layout installs a new translator only after rendering, which would leave the tabs in the previous language.
  // biome-ignore lint/correctness/useExhaustiveDependencies: `t` changes with the language
  useEffect(() => layout.current?.redraw(), [t, props.model]);

  return <Layout {...props} ref={layout} realtimeResize={false} i18nTranslator={translator} />;
});
