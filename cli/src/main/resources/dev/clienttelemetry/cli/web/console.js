// The server renders every view. This script only refreshes it in place, and shows times in the viewer's zone.
import {clock, drawCharts} from './charts.js';

const REFRESH_MILLIS = 5000;
const pause = document.getElementById('pause');
let paused = false;
let request = null;

function localizeTimes(root) {
    for (const time of root.querySelectorAll('time')) {
        const date = new Date(time.dateTime);
        const today = date.toDateString() === new Date().toDateString();
        time.textContent = (today ? '' : date.toLocaleDateString('en-GB', {day: 'numeric', month: 'short'}) + ' ') + clock(date);
    }
}

/**
 * Updates a node to match a new one. Unchanged nodes are kept, which preserves focus, selection and scroll position.
 */
function update(node, next) {
    if (node.nodeName !== next.nodeName || node.id !== next.id) {
        node.replaceWith(next);
    } else if (node.nodeType === Node.TEXT_NODE) {
        if (node.data !== next.data) {
            node.data = next.data;
        }
    } else if (next.dataset.chart) {
        node.dataset.chart = next.dataset.chart;
    } else if (!node.isEqualNode(next)) {
        node.getAttributeNames()
            .filter(name => name !== 'open' && !next.hasAttribute(name))
            .forEach(name => node.removeAttribute(name));
        next.getAttributeNames().forEach(name => node.setAttribute(name, next.getAttribute(name)));
        const children = [...node.childNodes];
        const nextChildren = [...next.childNodes];
        children.slice(nextChildren.length).forEach(child => child.remove());
        nextChildren.forEach((child, index) => index < children.length ? update(children[index], child) : node.append(child));
    }
}

function showState(text, tone) {
    Object.assign(document.getElementById('state'), {textContent: text, className: `dot ${tone}`});
}

function show(page) {
    if (!page?.getElementById('state')) {
        document.getElementById('offline').hidden = false;
        showState('Offline', 'critical');
        return;
    }
    localizeTimes(page);
    document.title = page.title;
    for (const selector of ['main', 'footer', '#state']) {
        update(document.querySelector(selector), page.querySelector(selector));
    }
    if (paused) {
        showState('Paused', 'advice');
    }
    drawCharts();
}

// XMLHttpRequest parses the page itself. The Content-Security-Policy forbids every way to parse a string as HTML.
function refresh() {
    request?.abort();
    request = new XMLHttpRequest();
    request.open('GET', location.origin + location.pathname + location.search);
    request.responseType = 'document';
    request.timeout = 3 * REFRESH_MILLIS;
    request.onload = request.onerror = request.ontimeout = event => {
        request = null;
        show(event.target.response);
    };
    request.send();
}

function refreshIfWatched() {
    if (!paused && !document.hidden && request === null) {
        refresh();
    }
}

function changeView(url) {
    history.replaceState(null, '', url);
    refresh();
}

document.addEventListener('click', event => {
    const link = event.target.closest('thead a, .pages a');
    if (link && !(event.ctrlKey || event.metaKey || event.shiftKey)) {
        event.preventDefault();
        changeView(link.href);
    }
});
document.querySelector('main').addEventListener('input', event => {
    changeView('?' + new URLSearchParams([...new FormData(event.target.form)].filter(([, value]) => value !== '')));
});
document.querySelector('main').addEventListener('submit', event => event.preventDefault());
document.addEventListener('keydown', event => {
    if (event.key === '/' && !event.target.matches('input')) {
        event.preventDefault();
        document.getElementById('search').focus();
    }
});
pause.addEventListener('click', () => {
    paused = !paused;
    pause.textContent = paused ? 'Resume' : 'Pause';
    if (paused) {
        showState('Paused', 'advice');
    } else {
        refresh();
    }
});
document.addEventListener('visibilitychange', refreshIfWatched);
setInterval(refreshIfWatched, REFRESH_MILLIS);
localizeTimes(document);
drawCharts();
