import { Component, type ErrorInfo, type ReactNode } from 'react';
import { getMessages } from '../../messages';

/** An error boundary that confines a rendering error to one panel and offers to retry or reload. */
export class PanelBoundary extends Component<{ children: ReactNode }, { error: Error | null }> {
  override state: { error: Error | null } = { error: null };

  static getDerivedStateFromError(error: Error) {
    return { error };
  }

  override componentDidCatch(error: Error, info: ErrorInfo): void {
    console.error(error, info.componentStack);
  }

  override render(): ReactNode {
    const { error } = this.state;
    if (!error) return this.props.children;
    const t = getMessages().trouble;
    return (
      <div className="panel-trouble" role="alert">
        <h2>{t.pageTitle}</h2>
        <p>{t.page}</p>
        <details>
          <summary>{t.details}</summary>
          <pre>{error.message}</pre>
        </details>
        <div className="dialog-buttons">
          <button type="button" className="button" onClick={() => location.reload()}>
            {t.reload}
          </button>
          <button type="button" className="button primary" onClick={() => this.setState({ error: null })}>
            {t.again}
          </button>
        </div>
      </div>
    );
  }
}
