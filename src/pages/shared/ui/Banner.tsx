import type { ReactNode } from 'react';
import { useMessages } from '../../messages';
import './banners.css';

/** A message across the page. Unlike a dialog, it leaves the keyboard to the terminal. */
export function Banner(props: { isWarning: boolean; children: ReactNode; action?: ReactNode; close?: () => void }) {
  const t = useMessages();
  return (
    <div className="page-banner" role={props.isWarning ? 'alert' : 'status'}>
      <p>{props.children}</p>
      {props.action}
      {props.close && (
        <button type="button" className="button" onClick={props.close}>
          {t.app.close}
        </button>
      )}
    </div>
  );
}
