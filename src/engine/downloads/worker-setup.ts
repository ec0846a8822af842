// The first import of every worker: routes its downloads through the loader, and reports them to the page.
import { installChunkLoader } from './chunk-loader';
import { type DownloadReport, type DownloadState, downloads } from './status';

const report = (state: DownloadState) => postMessage({ downloads: state } satisfies DownloadReport);

installChunkLoader();
downloads.subscribe(report);
report('ok');
