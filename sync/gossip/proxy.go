package gossip

import (
	"bufio"
	"bytes"
	"context"
	"crypto/tls"
	"encoding/base64"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/url"
	"strings"
)

// maxProxyAnswer bounds the bytes of a proxy's answer to CONNECT.
const maxProxyAnswer = 16 << 10

// proxyError is a fault of the proxy or its setting, in sentences for people. It names no address, so it can be logged.
type proxyError string

func (e proxyError) Error() string { return string(e) }

// What can go wrong with a proxy, each with what to do.
const (
	errProxyAddress proxyError = "The proxy address in HTTPS_PROXY is not valid. Enter it as http://name:port."
	errProxyDown    proxyError = "Settle cannot reach the proxy in HTTPS_PROXY. Check your network connection, " +
		"or ask your IT team to check that setting."
	errProxyAnswer proxyError = "The address in HTTPS_PROXY did not respond as a proxy. Check the name and port."
	errProxyLogin  proxyError = "The proxy in HTTPS_PROXY needs a username and password. " +
		"Ask your IT team to let this computer connect without them."
	errProxyWindows proxyError = "The proxy in HTTPS_PROXY needs a Windows login (NTLM or Kerberos), which Settle does not " +
		"support. Ask your IT team to let this computer connect without one."
)

// errBeyondProxy means that the proxy works, but the other computer did not answer it.
var errBeyondProxy = errors.New("the proxy could not reach the address")

// dialProxy asks the proxy to connect to address (RFC 9110 §9.3.6, CONNECT) and
// returns the connection through it. The proxy sees the address and the size of
// what passes, no more: TLS runs inside, end to end.
func dialProxy(ctx context.Context, dialer *net.Dialer, proxy *url.URL, address string) (net.Conn, error) {
	port, secure := "80", false
	switch proxy.Scheme {
	case "http":
	case "https":
		port, secure = "443", true
	default:
		return nil, errProxyAddress
	}
	if proxy.Hostname() == "" {
		return nil, errProxyAddress
	}
	if p := proxy.Port(); p != "" {
		port = p
	}
	conn, err := dialer.DialContext(ctx, "tcp", net.JoinHostPort(proxy.Hostname(), port))
	if err != nil {
		return nil, errors.Join(errProxyDown, err)
	}
	if secure {
		conn = tls.Client(conn, &tls.Config{ServerName: proxy.Hostname(), MinVersion: tls.VersionTLS12})
	}
	// A connection has deadlines and no context: closing it ends both calls.
	stop := context.AfterFunc(ctx, func() { shut(conn) })
	err = connect(conn, proxy.User, address)
	if !stop() { // a proxy is slow to answer when the other computer is off
		err = context.Cause(ctx)
	}
	if err != nil {
		shut(conn)
		return nil, err
	}
	return conn, nil
}

// connect sends CONNECT for address.
func connect(conn io.ReadWriter, user *url.Userinfo, address string) error {
	var ask bytes.Buffer
	fmt.Fprintf(&ask, "CONNECT %s HTTP/1.1\r\nHost: %s\r\n", address, address)
	if user != nil {
		password, _ := user.Password()
		login := base64.StdEncoding.EncodeToString([]byte(user.Username() + ":" + password))
		fmt.Fprintf(&ask, "Proxy-Authorization: Basic %s\r\n", login)
	}
	ask.WriteString("\r\n")
	if _, err := conn.Write(ask.Bytes()); err != nil {
		return err
	}
	return readConnectAnswer(conn)
}

// readConnectAnswer reads a proxy's answer to CONNECT and nothing beyond it.
func readConnectAnswer(r io.Reader) error {
	head := make([]byte, 0, 512)
	end := -1
	for end < 0 {
		if len(head) == maxProxyAnswer {
			return errProxyAnswer
		}
		if len(head) == cap(head) {
			head = append(make([]byte, 0, min(2*cap(head), maxProxyAnswer)), head...)
		}
		n, err := r.Read(head[len(head):cap(head)])
		from := max(0, len(head)-3)
		head = head[:len(head)+n]
		if i := bytes.Index(head[from:], []byte("\r\n\r\n")); i >= 0 {
			end = from + i + 4
		} else if err != nil {
			return errProxyAnswer
		}
	}
	answer, err := http.ReadResponse(bufio.NewReader(bytes.NewReader(head[:end])), &http.Request{Method: http.MethodConnect})
	if err != nil {
		return errProxyAnswer
	}
	shut(answer.Body)
	switch {
	case answer.StatusCode == http.StatusProxyAuthRequired:
		return loginWanted(answer.Header.Values("Proxy-Authenticate"))
	case answer.StatusCode >= http.StatusInternalServerError:
		return fmt.Errorf("%w (status %d)", errBeyondProxy, answer.StatusCode)
	case answer.StatusCode < 200 || answer.StatusCode > 299:
		return proxyError(fmt.Sprintf("The proxy in HTTPS_PROXY refused the connection (status %d). "+
			"Ask your IT team to allow the other computer’s address and port.", answer.StatusCode))
	case end < len(head):
		// The TLS client speaks first, so these bytes are not from the peer.
		return errProxyAnswer
	}
	return nil
}

// loginWanted returns the error for a proxy's authentication schemes. Credentials in HTTPS_PROXY work only with Basic,
// which sends them in the clear, so no error suggests them.
func loginWanted(ways []string) error {
	for _, way := range ways {
		for one := range strings.SplitSeq(way, ",") {
			name, _, _ := strings.Cut(strings.TrimSpace(one), " ")
			switch strings.ToLower(name) {
			case "ntlm", "negotiate", "kerberos":
				return errProxyWindows
			}
		}
	}
	return errProxyLogin
}
