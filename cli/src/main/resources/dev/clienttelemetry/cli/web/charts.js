// Draws each figure that has a data-chart attribute: {times, values, marks}, with times in epoch seconds.

const charts = new Map();

export function clock(date) {
    return date.toLocaleTimeString('en-GB');
}

function number(value, notation) {
    return value?.toLocaleString('en', {notation, maximumFractionDigits: value < 10 || notation ? 2 : value < 100 ? 1 : 0}) ?? '–';
}

function colour(name) {
    return getComputedStyle(document.documentElement).getPropertyValue(`--${name}`).trim();
}

/** Shows the values of all charts at one index, or their last values for null. */
function pointAt(index) {
    charts.forEach(chart => chart.describe(index));
}

class Chart {
    constructor(figure) {
        this.figure = figure;
        this.target = figure.querySelector('.plot');
        this.index = null;
        this.data = JSON.parse(figure.dataset.chart);
        this.plot = new uPlot(this.options(), [this.data.times, this.data.values], this.target);
        this.plot.over.addEventListener('mousemove', event => pointAt(this.plot.posToIdx(event.offsetX)));
        this.plot.over.addEventListener('mouseleave', () => pointAt(null));
        this.target.addEventListener('blur', () => pointAt(null));
        this.target.addEventListener('keydown', event => this.move(event));
        new ResizeObserver(() => this.plot.setSize(this.size())).observe(this.target);
    }

    size() {
        return {width: this.target.clientWidth, height: this.target.clientHeight};
    }

    options() {
        const axis = {
            stroke: () => colour('muted'),
            font: `11px ${getComputedStyle(this.target).fontFamily}`,
            grid: {stroke: () => colour('grid'), width: 1},
            ticks: {show: false},
        };
        const timeLabels = (plot, splits, index, space, step) =>
            splits.map(seconds => clock(new Date(seconds * 1000)).slice(0, step < 60 ? 8 : 5));
        return {
            ...this.size(),
            legend: {show: false},
            padding: [8, 22, 0, 0],
            cursor: {y: false, drag: {x: false, y: false}, points: {size: 6}},
            scales: {
                x: {range: () => [Math.min(this.data.times[0], this.data.times.at(-1) - 60), this.data.times.at(-1)]},
                y: {range: (plot, min, max) => [0, Math.max(1, max * 1.15)]},
            },
            axes: [
                {...axis, size: 22, space: 70, values: timeLabels},
                {...axis, size: 42, space: 26, values: (plot, splits) => splits.map(value => number(value, 'compact'))},
            ],
            series: [{}, {
                stroke: () => colour('series'),
                fill: () => colour('series') + '1f',
                width: 2,
                points: {show: () => this.data.times.length < 4, fill: () => colour('series')},
            }],
            hooks: {draw: [plot => this.drawMarks(plot)]},
        };
    }

    /** Marks the start of each finding. A finding that is older than the chart is marked at the left edge. */
    drawMarks(plot) {
        const {ctx, bbox} = plot;
        ctx.save();
        ctx.lineWidth = 1.5 * devicePixelRatio;
        ctx.setLineDash([4 * devicePixelRatio, 3 * devicePixelRatio]);
        for (const mark of this.data.marks) {
            const x = Math.min(Math.max(plot.valToPos(mark.time, 'x', true), bbox.left), bbox.left + bbox.width);
            ctx.strokeStyle = colour(mark.severity === 'advice' ? 'muted' : mark.severity);
            ctx.beginPath();
            ctx.moveTo(x, bbox.top);
            ctx.lineTo(x, bbox.top + bbox.height);
            ctx.stroke();
        }
        ctx.restore();
    }

    draw() {
        this.data = JSON.parse(this.figure.dataset.chart);
        this.plot.setData([this.data.times, this.data.values]);
        this.describe(this.index);
    }

    describe(index) {
        const last = this.data.times.length - 1;
        const shown = Math.min(Math.max(index ?? last, 0), last);
        const time = this.data.times[shown];
        this.index = index === null ? null : shown;
        const text = number(this.data.values[shown]) + (index === null ? '' : ` at ${clock(new Date(time * 1000))}`);
        this.figure.querySelector('.value').textContent = text;
        this.plot.setCursor({left: index === null ? -10 : this.plot.valToPos(time, 'x'), top: 0});
        // A screen reader would otherwise speak at every refresh.
        if (index !== null || document.activeElement !== this.target) {
            Object.assign(this.target, {ariaValueMax: last, ariaValueNow: shown, ariaValueText: text});
        }
    }

    move(event) {
        const step = {ArrowLeft: -1, ArrowRight: 1, PageDown: -10, PageUp: 10, Home: -Infinity, End: Infinity}[event.key];
        if (step) {
            event.preventDefault();
            pointAt((this.index ?? this.data.times.length - 1) + step);
        }
    }
}

export function drawCharts() {
    for (const [figure, chart] of charts) {
        if (!figure.isConnected) {
            chart.plot.destroy();
            charts.delete(figure);
        }
    }
    for (const figure of document.querySelectorAll('[data-chart]')) {
        if (!charts.has(figure)) {
            charts.set(figure, new Chart(figure));
        }
        charts.get(figure).draw();
    }
}

matchMedia('(prefers-color-scheme: dark)').addEventListener('change', drawCharts);
