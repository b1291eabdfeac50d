// The diagram as a file of its own, for slides.

const STYLES = [
    "fill", "stroke", "stroke-width", "stroke-dasharray", "stroke-linecap", "stroke-linejoin", "paint-order", "opacity",
    "font-family", "font-size", "font-weight", "text-anchor",
];
/** Pixels of the picture for each of the page: slides are shown large. */
const SHARPNESS = 2;

/** A copy into which everything is written that the style sheet says, on the page's own ground. */
export function toSvg(svg) {
    const copy = svg.cloneNode(true);
    const copies = [copy, ...copy.querySelectorAll("*")];
    [svg, ...svg.querySelectorAll("*")].forEach((element, i) => {
        const style = getComputedStyle(element);
        STYLES.forEach(name => copies[i].setAttribute(name, style.getPropertyValue(name)));
    });
    copy.querySelectorAll(".touch").forEach(line => line.remove());
    const ground = document.createElementNS("http://www.w3.org/2000/svg", "rect");
    ground.setAttribute("width", "100%");
    ground.setAttribute("height", "100%");
    ground.setAttribute("fill", getComputedStyle(document.body).backgroundColor);
    copy.prepend(ground);
    copy.setAttribute("xmlns", "http://www.w3.org/2000/svg");
    return new XMLSerializer().serializeToString(copy);
}

/** The same as a picture of pixels. */
export async function toPng(svg) {
    const address = URL.createObjectURL(new Blob([toSvg(svg)], { type: "image/svg+xml" }));
    try {
        const image = new Image();
        image.src = address;
        await image.decode();
        const canvas = document.createElement("canvas");
        canvas.width = image.width * SHARPNESS;
        canvas.height = image.height * SHARPNESS;
        canvas.getContext("2d").drawImage(image, 0, 0, canvas.width, canvas.height);
        return await new Promise(resolve => canvas.toBlob(resolve, "image/png"));
    } finally {
        URL.revokeObjectURL(address);
    }
}

/** Gives the reader of the page a file. */
export function download(name, content) {
    const address = URL.createObjectURL(content);
    const link = document.createElement("a");
    link.href = address;
    link.download = name;
    link.click();
    setTimeout(() => URL.revokeObjectURL(address), 1000);
}
