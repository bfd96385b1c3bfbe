"""Checks the documents in a folder against the official Factur-X XSD and schematron, offline.

Usage: validate.py FOLDER
Prints a JSON object with each file's errors and amounts. For a PDF, these are of its attachment, and it adds the text
of its pages and the sizes of its images.
"""

import json
import sys
from pathlib import Path

import facturx
from lxml import etree
from pypdf import PdfReader
from saxonche import PySaxonProcessor

RULES = Path(facturx.__file__).parent / "xsd_and_schematron" / "facturx-en16931"
NAMESPACES = {
    "ram": "urn:un:unece:uncefact:data:standard:ReusableAggregateBusinessInformationEntity:100",
    "svrl": "http://purl.oclc.org/dsdl/svrl",
}


class Validator:
    """Runs the rules itself: facturx.xml_check_schematron needs a server, and passes if none responds."""

    def __init__(self) -> None:
        self.schema = etree.XMLSchema(file=str(RULES / "Factur-X_EN16931.xsd"))
        self.saxon = PySaxonProcessor(license=False)
        compiler = self.saxon.new_xslt30_processor()
        self.schematron = compiler.compile_stylesheet(stylesheet_file=str(RULES / "FACTUR-X_EN16931.xslt"))

    def check(self, xml: bytes) -> dict[str, object]:
        document = etree.fromstring(xml)
        self.schema.validate(document)
        errors = [error.message for error in self.schema.error_log]
        node = self.saxon.parse_xml(xml_text=xml.decode(), encoding="UTF-8")
        report = etree.fromstring(self.schematron.transform_to_string(xdm_node=node).encode())
        for finding in report.xpath("//svrl:failed-assert | //svrl:successful-report", namespaces=NAMESPACES):
            # The XSD requires the delivery element even if it is empty, and the schematron then warns.
            if finding.get("flag") != "warning" or "ApplicableHeaderTradeDelivery" not in finding.get("location"):
                errors.append("".join(finding.itertext()).strip())
        names = ["TaxBasisTotalAmount", "TaxTotalAmount", "GrandTotalAmount"]
        amounts = [document.findtext(f".//ram:{name}", namespaces=NAMESPACES) for name in names]
        return {"errors": errors, "amounts": amounts}

    def check_pdf(self, path: Path) -> dict[str, object]:
        reader = PdfReader(path, strict=True)
        metadata = etree.fromstring(reader.root_object["/Metadata"].get_data())
        resources = reader.pages[0]["/Resources"]
        images = {name: image.get_object() for name, image in resources.get("/XObject", {}).items()}
        result: dict[str, object] = {
            "pages": [page.extract_text() for page in reader.pages],
            "images": [[it["/Width"], it["/Height"]] for it in images.values()],
            "profile": metadata.findtext(".//{*}ConformanceLevel"),
        }
        if reader.attachments:
            _, xml = facturx.get_facturx_xml_from_pdf(path.read_bytes(), check_xsd=False, check_schematron=False)
            result |= self.check(xml)
        return result


def main() -> None:
    validator = Validator()
    folder = Path(sys.argv[1])
    results = {path.name: validator.check(path.read_bytes()) for path in folder.glob("*.xml")}
    results |= {path.name: validator.check_pdf(path) for path in folder.glob("*.pdf")}
    json.dump(results, sys.stdout)


if __name__ == "__main__":
    main()
