import { useMessages } from '../../messages';

const icon = document.querySelector<HTMLLinkElement>('link[rel=icon]')?.href;

export function Brand() {
  const t = useMessages().app;
  return (
    <a className="brand" href="#home" title={t.home}>
      <img src={icon} alt="" width="22" height="22" />
      <span className="brand-name">{t.name}</span>
    </a>
  );
}
